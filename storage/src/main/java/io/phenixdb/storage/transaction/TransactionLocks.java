package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.lock.Claim;
import io.phenixdb.storage.transaction.lock.JointLocks;
import io.phenixdb.storage.transaction.lock.LockHolder;
import io.phenixdb.storage.transaction.lock.LockTable;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one transaction, kept until it ends. Confined to the transaction's thread.
 *
 * <p>Every writer locks the rows that it replaces or deletes, so that others wait instead of losing
 * against it. Rows that are locked but not written are also recorded, for validation at commit.
 */
final class TransactionLocks {

  /** Background work tries again later, so that it blocks neither checkpoints nor a shutdown. */
  private static final LockWait REFUSING =
      _ -> {
        throw LockRules.conflict("locked a table or definition that it needs");
      };

  /** A mode that conflicts with SHARE but not with itself. */
  static final LockMode AGAINST_SHARERS = LockMode.ROW_EXCLUSIVE;

  private final LockTable table;
  private final HeldLocks unwritten = new HeldLocks();

  /** The locks that have the holder: these, or those of the transaction's branch on shard 0. */
  private final TransactionLocks owner;

  private final long shardBits;
  private LockWait wait = LockWait.SLEEPING;
  private @Nullable Object caller;
  private boolean single;
  private boolean hidesRows;
  private long sessionId;
  private @Nullable LockHolder holder;

  TransactionLocks(LockTable table) {
    this.table = table;
    this.owner = this;
    this.shardBits = 0;
  }

  /** The locks of a branch. With one holder for all branches, deadlocks are found across shards. */
  TransactionLocks(TransactionLocks owner, int shard) {
    this.table = owner.table;
    this.owner = owner;
    this.shardBits = (long) shard << Claim.SHARD_SHIFT;
  }

  /**
   * Says who drives the transaction, and how that one waits.
   *
   * @param ofOneStatement whether the transaction ends with the statement
   */
  void setCaller(Object driving, LockWait waiting, boolean ofOneStatement) {
    single = ofOneStatement;
    caller = driving;
    wait = waiting;
    if (holder != null) {
      holder.setCaller(driving);
    }
  }

  void setSession(long id) {
    owner.sessionId = id;
  }

  /** Makes the locks that it takes from now on belong to a savepoint. */
  void markSavepoint(int number) {
    holder().markSavepoint(number);
    unwritten.markSavepoint(number);
  }

  /** As {@link Transaction#releaseLocks}. */
  void releaseSince(int savepoint) {
    unwritten.removeSince(savepoint);
    table.releaseSince(savepoint, holder());
  }

  private LockHolder holder() {
    LockHolder known = owner.holder;
    if (known == null) {
      Object driving = owner.caller;
      known = new LockHolder(driving == null ? Thread.currentThread() : driving);
      known.setSession(owner.sessionId);
      owner.holder = known;
    }
    return known;
  }

  /** Turns a claim of this shard into that of the lock table, and back. */
  private Claim translated(Claim claim) {
    return shardBits == 0 ? claim : new Claim(claim.tableId() ^ shardBits, claim.rowId());
  }

  private boolean isOfShard(Claim claim) {
    return claim.tableId() >>> Claim.SHARD_SHIFT == shardBits >>> Claim.SHARD_SHIFT;
  }

  /** Locks committed rows for writing. */
  void takeRows(long tableId, long[] rowIds) {
    table.takeRows(tableId | shardBits, rowIds, rowIds.length, holder(), owner.wait);
  }

  /** Waits for a lock; returns false if its holder belongs to the same caller. */
  boolean take(Claim claim, LockStrength strength) {
    return table.take(translated(claim), holder(), strength.mode(), owner.wait);
  }

  /**
   * Locks a table or a catalog object, for all shards of this process.
   *
   * @param yields whether later requests may pass while it waits
   * @throws DatabaseException 40001 instead of a wait that could not be cancelled
   */
  void takeWhole(Claim claim, LockMode mode, boolean yields) {
    LockWait waiting = owner.wait == LockWait.SLEEPING ? REFUSING : owner.wait;
    if (yields) {
      table.takeYielding(claim, holder(), mode, waiting);
    } else {
      table.take(claim, holder(), mode, waiting);
    }
  }

  /** The same for LOCK TABLE. Returns false if it must not wait, and the lock is busy. */
  boolean takeWholeExplicitly(Claim claim, LockMode mode, boolean atOnce) {
    if (!atOnce) {
      table.takeExplicit(claim, holder(), mode, owner.wait);
    } else if (!tryTakeWhole(claim, mode)) {
      return false;
    }
    holder().markExplicit(claim);
    return true;
  }

  /** Locks the tables of a schema change, as {@link JointLocks} does. */
  void takeTables(Map<Claim, LockMode> tables) {
    JointLocks.take(
        table, tables, holder(), owner.wait == LockWait.SLEEPING ? REFUSING : owner.wait);
  }

  /** Locks a table, unless that takes too long or would close a cycle. */
  boolean takeTentatively(Claim claim, LockMode mode, long patienceMillis) {
    return table.takeTentatively(
        claim,
        holder(),
        mode,
        owner.wait == LockWait.SLEEPING ? REFUSING : owner.wait,
        patienceMillis);
  }

  /** Locks a table or a catalog object if it is free. */
  boolean tryTakeWhole(Claim claim, LockMode mode) {
    return table.tryTake(claim, holder(), mode);
  }

  /** Whether the transaction ends with its statement. */
  boolean isOfOneStatement() {
    return owner.single;
  }

  /** Locks a row or key, and returns whether the transaction may continue. */
  boolean take(Claim claim, LockStrength strength, Waiting waiting) {
    switch (waiting) {
      case IMPLICIT -> take(claim, strength);
      case EXPLICIT -> table.takeExplicit(translated(claim), holder(), strength.mode(), owner.wait);
      case NEVER -> {
        return tryTake(claim, strength);
      }
    }
    return true;
  }

  /**
   * Waits for the sharers of a key, and lets new ones pass if that takes long. False if the caller
   * would wait for itself.
   */
  boolean takeAgainstSharers(Claim key, Waiting waiting) {
    if (waiting == Waiting.EXPLICIT && table.isTakenExplicitly(translated(key), holder())) {
      table.takeExplicit(translated(key), holder(), AGAINST_SHARERS, owner.wait);
      return true;
    }
    return table.takeYielding(translated(key), holder(), AGAINST_SHARERS, owner.wait);
  }

  /** As {@link LockTable#await}. */
  boolean await(Claim claim) {
    return !isTaken(claim, LockMode.SHARE) || table.await(translated(claim), holder(), owner.wait);
  }

  boolean isTaken(Claim claim, LockMode mode) {
    return table.isTaken(translated(claim), holder(), mode);
  }

  /** Fails a commit that has passed an explicit lock of its own caller which is still held. */
  void requireNoExplicitLockPassed() {
    if (owner.holder instanceof LockHolder known
        && !known.untaken().isEmpty()
        && known.untaken().stream().anyMatch(claim -> table.isTakenExplicitly(claim, known))) {
      // A single statement would only be run again in vain.
      throw new DatabaseException(
          owner.single ? SqlState.LOCK_NOT_AVAILABLE : SqlState.SERIALIZATION_FAILURE,
          "another connection of this thread has locked what the transaction has written; end that connection's transaction first");
    }
  }

  boolean holds(Claim claim) {
    return table.holds(translated(claim), holder());
  }

  /** Whether no other transaction can write or lock rows of a table. */
  boolean holdsExclusively(long tableId) {
    return table.holds(Claim.ofTable(tableId), holder(), LockMode.ACCESS_EXCLUSIVE);
  }

  void markExplicit(Claim claim) {
    holder().markExplicit(translated(claim));
  }

  boolean isExplicit(Claim claim) {
    return holder().isExplicit(translated(claim));
  }

  /** Gives back a lock that the running statement has not used. */
  void release(Claim claim) {
    table.release(translated(claim), holder());
  }

  /** Takes a lock if it is free. */
  boolean tryTake(Claim claim, LockStrength strength) {
    return table.tryTake(translated(claim), holder(), strength.mode());
  }

  /** Rows that were written without their locks. */
  List<Claim> untaken() {
    LockHolder known = owner.holder;
    return known == null || known.untaken().isEmpty()
        ? List.of()
        : known.untaken().stream().filter(this::isOfShard).map(this::translated).toList();
  }

  /** Says whether it has rows that {@link OverlapLocks} does not show to other writers. */
  void setHidesRows(boolean hides) {
    hidesRows = hides;
  }

  boolean hidesRows() {
    return hidesRows;
  }

  /** Whether it may have written what conflicts with the locks of another transaction. */
  boolean areIncomplete() {
    return hidesRows || (owner.holder instanceof LockHolder known && known.hasPassed());
  }

  /** As {@link LockTable#forEachHeld}. */
  void forEachHeld(BiConsumer<Claim, LockMode> action) {
    table.forEachHeld(holder(), action);
  }

  /** As {@link LockTable#grant}. */
  void grant(Claim claim, LockMode mode) {
    table.grant(claim, holder(), mode);
  }

  /** Takes over an advisory lock, which its session is about to release. */
  void grant(AdvisoryLocks.Request request) {
    grant(Claim.ofAdvisory(request), request.mode());
  }

  /** Makes them the locks of a prepared transaction, which has no session and no thread. */
  void detach() {
    setCaller(new Object(), LockWait.SLEEPING, false);
    holder().setSession(0);
    table.markPrepared(holder());
  }

  /** What is locked and not written. */
  HeldLocks unwritten() {
    return unwritten;
  }

  /** Lets those who wait for rows of this transaction wait for their new versions. */
  void handDown(Successors successors) {
    if (owner.holder instanceof LockHolder known) {
      known.setSession(0); // Its end no longer depends on its session, which may go on first.
      table.handDown(
          known, claim -> isOfShard(claim) ? successors.applyAsLong(translated(claim)) : 0);
    }
  }

  /** Gives all back. */
  void release() {
    if (holder != null) {
      table.release(holder);
    }
  }
}
