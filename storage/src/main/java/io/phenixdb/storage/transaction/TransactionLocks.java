package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.lock.Claim;
import io.phenixdb.storage.lock.LockHolder;
import io.phenixdb.storage.lock.LockTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one transaction, kept until it ends. Confined to the transaction's thread.
 *
 * <p>Every writer locks the rows that it replaces or deletes, so that others wait instead of losing
 * against it. What is locked without being written is noted besides, for the commit to check.
 */
final class TransactionLocks {
  /** The bits of a claim's table id that name the shard, since row ids repeat in each. */
  private static final int SHARD_SHIFT = 48;

  /** Background work tries again later, so that it blocks neither checkpoints nor a shutdown. */
  private static final LockWait REFUSING =
      _ -> {
        throw LockRules.conflict("locked a table or definition that it needs");
      };

  private final LockTable table;
  private final HeldLocks unwritten = new HeldLocks();

  /** The locks that have the holder: these, or those of the transaction's branch on shard 0. */
  private final TransactionLocks owner;

  private final long shardBits;
  private LockWait wait = LockWait.SLEEPING;
  private @Nullable Object caller;
  private boolean single;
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
    this.shardBits = (long) shard << SHARD_SHIFT;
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

  private LockHolder holder() {
    LockHolder known = owner.holder;
    if (known == null) {
      Object driving = owner.caller;
      known = new LockHolder(driving == null ? Thread.currentThread() : driving);
      owner.holder = known;
    }
    return known;
  }

  /** Turns a claim of this shard into that of the lock table, and back. */
  private Claim translated(Claim claim) {
    return shardBits == 0 ? claim : new Claim(claim.tableId() ^ shardBits, claim.rowId());
  }

  private boolean isOfShard(Claim claim) {
    return claim.tableId() >>> SHARD_SHIFT == shardBits >>> SHARD_SHIFT;
  }

  /** Locks committed rows for writing; ids of own rows are passed over. */
  void takeRows(long tableId, long[] rowIds, int count) {
    if (count == 1) {
      if (rowIds[0] > 0) {
        take(new Claim(tableId, rowIds[0]), LockStrength.EXCLUSIVE);
      }
      return;
    }
    long[] committed = new long[count];
    int committedCount = 0;
    for (int i = 0; i < count; i++) {
      if (rowIds[i] > 0) {
        committed[committedCount++] = rowIds[i];
      }
    }
    table.takeRows(tableId | shardBits, committed, committedCount, holder(), owner.wait);
  }

  /** Waits for a lock; false when the one who has it is driven by the same caller. */
  boolean take(Claim claim, LockStrength strength) {
    return table.take(translated(claim), holder(), strength.mode(), owner.wait);
  }

  /**
   * Locks a table or a catalog object, for all shards of this process.
   *
   * @param yields whether later requests may pass while it waits
   * @throws DatabaseException 40001 instead of a wait that nobody could cancel
   */
  void takeWhole(Claim claim, LockMode mode, boolean yields) {
    LockWait waiting = owner.wait == LockWait.SLEEPING ? REFUSING : owner.wait;
    if (yields) {
      table.takeYielding(claim, holder(), mode, waiting);
    } else {
      table.take(claim, holder(), mode, waiting);
    }
  }

  /** The same if the lock is free. */
  boolean tryTakeWhole(Claim claim, LockMode mode) {
    return table.tryTake(claim, holder(), mode);
  }

  /**
   * Whether new keys are to be locked. Who commits at once keeps nobody waiting, and needs to wait
   * only where others stay open.
   */
  boolean areForKeys() {
    return !owner.single || table.hasKeys();
  }

  /** Locks a unique key on all shards. */
  void takeKey(Claim key) {
    table.takeKey(key, holder(), owner.wait);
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

  /** What is locked and not written. */
  HeldLocks unwritten() {
    return unwritten;
  }

  /** Lets those who wait for rows of this transaction wait for their new versions. */
  void handDown(Successors successors) {
    if (owner.holder instanceof LockHolder known) {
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
