package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.RowLockMode;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's locks of committed rows. Confined to its thread.
 *
 * <p>SHARE and NO KEY UPDATE are the lock of a row version, shared or exclusive. UPDATE adds a
 * second lock that {@link KeyShares} looks for: the removal lock for a delete or a change of keys,
 * which inserters of those keys wait for too, or the reservation lock for FOR UPDATE.
 *
 * <p>If a row has changed since the snapshot, its newest version is locked. The statement then runs
 * again with locks that it took in its own order.
 */
final class RowLocks {
  /** More rows are locked in one step. */
  private static final int FEW_ROWS = 256;

  /** A commit records this many explicit locks one by one, and further ones as {@link #ANY_ROW}. */
  private static final int MAX_RECORDED = 65_536;

  private static final long ANY_ROW = Long.MAX_VALUE;

  private static final Request UPDATE =
      new Request(LockStrength.EXCLUSIVE, false, Waiting.IMPLICIT);
  private static final Request REMOVAL =
      new Request(LockStrength.EXCLUSIVE, true, Waiting.IMPLICIT);

  private final LockingTransaction transaction;
  private final TransactionLocks locks;
  private final HeldLocks explicit = new HeldLocks();

  /**
   * During a request: the key whose sharers it has waited for. It keeps new ones from starving the
   * request.
   */
  private @Nullable Claim guard;

  private record Request(LockStrength strength, boolean excludesSharers, Waiting waiting) {}

  RowLocks(LockingTransaction transaction, TransactionLocks locks) {
    this.transaction = transaction;
    this.locks = locks;
  }

  /**
   * Locks rows that are about to be replaced or deleted.
   *
   * @throws DatabaseException 40001 if one has changed since the snapshot
   */
  void lockForWrite(TableDefinition table, long[] rowIds, int count, boolean removesKeys) {
    Request request =
        removesKeys && (table.keyCount() > 0 || !table.foreignKeys().isEmpty()) ? REMOVAL : UPDATE;
    boolean locked = count > FEW_ROWS && lockAll(table, rowIds, count, request);
    RowKeys rows = new RowKeys(transaction, table, rowIds, count);
    TransactionReader reader = transaction.reader(table);
    boolean current = true;
    for (int row = 0; row < count; row++) {
      current &=
          ((locked && rowIds[row] > 0 && reader.standing(rowIds[row])) || lock(rows, row, request))
              && !wasLocked(table, rowIds[row], request.strength);
    }
    if (!current) {
      throw changed(table);
    }
  }

  /** Locks committed rows in one step; false if their keys must be looked at. */
  private boolean lockAll(TableDefinition table, long[] rowIds, int count, Request request) {
    if (request.excludesSharers && mayHaveSharers(table)) {
      return false;
    }
    // The writers of child rows lock keys without the table.
    if (locks.holdsExclusively(table.id())
        && transaction.writeSet().base().childrenOf(table.id()).isEmpty()) {
      return true;
    }
    long[] committed = Arrays.stream(rowIds, 0, count).filter(rowId -> rowId > 0).toArray();
    locks.takeRows(table.id(), committed);
    if (!request.excludesSharers) {
      return true;
    }
    Arrays.setAll(committed, i -> new Claim(table.id(), committed[i]).keyRemoval().rowId());
    locks.takeRows(table.id(), committed);
    if (!mayHaveSharers(table)) {
      return true;
    }
    Arrays.stream(committed).forEach(removal -> locks.release(new Claim(table.id(), removal)));
    return false;
  }

  private boolean mayHaveSharers(TableDefinition table) {
    return transaction.system().openKeys(table.id()).mayHaveSharers();
  }

  /** As {@link Transaction#lockRow}. */
  boolean lock(TableDefinition table, long rowId, RowLockMode mode, boolean wait) {
    Waiting waiting = wait ? Waiting.EXPLICIT : Waiting.NEVER;
    RowKeys rows = new RowKeys(transaction, table, new long[] {rowId}, 1);
    if (mode == RowLockMode.KEY_SHARE && rowId > 0 && !rows.of(0).isEmpty()) {
      RowKeys.Key key = rows.of(0).getFirst();
      return transaction.keyShares().share(key.rows(), key.values(), 0, waiting) != 0;
    }
    LockStrength strength = mode.strength();
    if (!lock(rows, 0, new Request(strength, mode == RowLockMode.UPDATE, waiting))
        || wasLocked(table, rowId, strength)) {
      return false;
    }
    if (rowId > 0) {
      locks.markExplicit(rows.claim(0));
      explicit.add(
          new Claim(table.id(), explicit.of(strength).size() < MAX_RECORDED ? rowId : ANY_ROW),
          strength);
    }
    return true;
  }

  /** Locks a row or its newest version, and returns whether the row is locked and unchanged. */
  private boolean lock(RowKeys rows, int row, Request request) {
    if (rows.isOwn(row)) {
      long replaced = request.excludesSharers ? rows.predecessor(row) : 0;
      return replaced == 0 || lock(rows.other(replaced), 0, request);
    }
    try {
      if (lockVersion(rows, row, request)) {
        return true;
      }
      if (request.waiting != Waiting.NEVER && (guard != null || transaction.actsOnLatestRows())) {
        long newer = rows.successor(row);
        while (newer != 0 && !lockVersion(rows.other(newer), 0, request)) {
          newer = rows.other(newer).successor(0);
        }
      }
      return false;
    } finally {
      releaseGuard();
    }
  }

  /** False if the version has ended, or if it is busy and the request does not wait. */
  private boolean lockVersion(RowKeys rows, int row, Request request) {
    Claim claim = rows.claim(row);
    boolean canWait = true;
    while (true) {
      if (guard == null || !locks.tryTake(claim, request.strength)) {
        releaseGuard();
        if (!locks.take(claim, request.strength, request.waiting)) {
          return false;
        }
      }
      if (!transaction.reader(rows.table).standing(claim.rowId())) {
        locks.release(claim);
        return false;
      }
      Claim sharer = request.excludesSharers ? excludeSharers(rows, row, request, canWait) : null;
      if (sharer == null) {
        return true;
      }
      if (!isInUse(claim)) {
        locks.release(claim);
      } // The sharer may want to update the row.
      if (request.waiting == Waiting.NEVER) {
        return false;
      }
      releaseGuard();
      boolean sharesToo = locks.holds(sharer);
      canWait = locks.takeAgainstSharers(sharer, request.waiting);
      guard = sharesToo ? null : sharer;
    }
  }

  /** Takes the second lock of a row, or returns the lock of a key sharer that is in the way. */
  private @Nullable Claim excludeSharers(RowKeys rows, int row, Request request, boolean canWait) {
    Claim claim = rows.claim(row);
    boolean excluded =
        mayHaveSharers(rows.table)
            && (locks.holds(claim.keyRemoval()) || locks.holds(claim.keyReservation()));
    Claim second =
        request.waiting == Waiting.IMPLICIT ? claim.keyRemoval() : claim.keyReservation();
    locks.take(second, LockStrength.EXCLUSIVE);
    if (canWait && !excluded && mayHaveSharers(rows.table)) {
      for (RowKeys.Key key : rows.of(row)) {
        if (transaction.keyShares().sharer(key.rows(), key.values(), row) instanceof Claim sharer) {
          locks.release(second);
          return sharer;
        }
      }
    }
    return null;
  }

  private void releaseGuard() {
    if (guard != null) {
      locks.release(guard);
      guard = null;
    }
  }

  private boolean isInUse(Claim row) {
    return locks.isExplicit(row) || isWritten(row);
  }

  private boolean isWritten(Claim row) {
    return transaction.writeSet().find(row.tableId()) instanceof TableWriteSet own
        && own.hasEnded(row.rowId());
  }

  /**
   * A transaction that keeps its snapshot would miss what an earlier holder wrote under an explicit
   * lock.
   */
  private boolean wasLocked(TableDefinition table, long rowId, LockStrength strength) {
    LockRules rules = transaction.system().sequencer().lockRules();
    long snapshot = transaction.snapshotTimestamp();
    return rowId > 0
        && !transaction.isolation().hasStatementSnapshots()
        && (rules.wasRowLocked(table.id(), rowId, strength, snapshot)
            || rules.wasRowLocked(table.id(), ANY_ROW, strength, snapshot));
  }

  /** Whether it has locked rows explicitly. */
  boolean hasExplicit() {
    return !explicit.isEmpty();
  }

  /**
   * Forgets the explicit locks of rows that were written or released, and checks the others.
   *
   * @throws DatabaseException 40001 if a writer has not seen one of them, as under another leader
   */
  void validate() {
    locks.requireNoExplicitLockPassed();
    if (explicit.isEmpty()) {
      return;
    }
    for (LockStrength strength : LockStrength.values()) {
      for (Iterator<Claim> rows = explicit.of(strength).iterator(); rows.hasNext(); ) {
        Claim row = rows.next();
        if (row.rowId() == ANY_ROW) {
          continue;
        }
        if (isWritten(row) || !locks.holds(row)) {
          rows.remove();
        } else if (!(transaction.system().state().table(row.tableId()) instanceof TableStore store
            && store.standing(row.rowId()))) {
          throw LockRules.conflict("changed a row that it has locked");
        }
      }
    }
  }

  /** The explicit locks that the commit records. */
  HeldLocks explicit() {
    return explicit;
  }

  /** Counts a conflict, and returns its error. */
  DatabaseException changed(TableDefinition table) {
    transaction.system().countConflict();
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a row of table "
            + table.name()
            + " was changed by a concurrent transaction; run the transaction again");
  }

  /** As {@link Transaction#claim}. */
  boolean claim(TableDefinition table, long rowId, LockStrength strength, boolean wait) {

    if (rowId < 0) {
      return true; // its own
    }
    if (rowId != Transaction.PLACEMENT) {
      transaction.schemaLocks().lockForRows(table, strength);
    }
    Claim claim = new Claim(table.id(), rowId);
    boolean taken = wait ? locks.take(claim, strength) : locks.tryTake(claim, strength);
    // Whoever had the lock before may have changed the row, and gave it back after that.
    return taken && (rowId == Transaction.PLACEMENT || transaction.reader(table).standing(rowId));
  }

  /** As {@link Transaction#share}. */
  void share(TableDefinition table, long[] rowIds) {

    requireStanding(table, rowIds, rowIds.length);
    for (long rowId : rowIds) {
      if (rowId > 0) {
        locks.unwritten().add(new Claim(table.id(), rowId), LockStrength.SHARED);
      }
    }
  }

  void requireStanding(TableDefinition table, long[] rowIds, int count) {
    TransactionReader reader = transaction.reader(table);
    for (int i = 0; i < count; i++) {
      if (rowIds[i] > 0 && !reader.standing(rowIds[i])) {
        throw changed(table);
      }
    }
  }
}
