package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.lock.Claim;

/**
 * Validates a commit against locks: if concurrent transactions have conflicting locks or writes,
 * the first committer wins. Those who wait for each other meet it only where their snapshots are
 * older than the lock that they waited for.
 */
final class LockRules {
  private final DatabaseState state;
  private final RecentLocks recent;

  LockRules(DatabaseState state, RecentLocks recent) {
    this.state = state;
    this.recent = recent;
  }

  /**
   * Checks a transaction against what has been committed since its snapshot.
   *
   * @throws DatabaseException 40001 when others have changed what it has locked, or had locked what
   *     it has locked or written
   */
  void check(LockingTransaction transaction) {

    if (transaction.locks().unwritten().isEmpty() && recent.isEmpty()) {
      return;
    }
    long snapshot = transaction.snapshotTimestamp();
    for (LockStrength strength : LockStrength.values()) {
      for (Claim claim : transaction.locks().unwritten().of(strength)) {
        requireCurrent(claim, strength, transaction.snapshot());
      }
    }
    if (recent.isEmpty()) {
      return;
    }
    boolean eachStatementIsNew = transaction.isolation().hasStatementSnapshots();
    for (Claim claim : transaction.locks().untaken()) {
      if (eachStatementIsNew
          && !claim.isOfCatalog()
          && recent.forbid(claim, LockStrength.EXCLUSIVE, snapshot)) {
        throw conflict("locked what it has written");
      }
    }
    for (TableWriteSet own : transaction.writeSet().tables()) {
      if (!own.untouched() && wereLocked(own, transaction.snapshot(), !eachStatementIsNew)) {
        throw conflict("locked what it has written");
      }
    }
  }

  /** Raises 40001 if a snapshot is too old for something that is locked now. */
  void requireCurrent(Claim claim, LockStrength strength, TransactionSnapshot of) {
    long snapshot = claim.isOfCatalog() ? of.ofDefinitions() : of.timestamp();
    if (!claim.isOfCatalog() && changed(claim, snapshot)) {
      throw conflict("changed or locked what it has locked");
    }
    requireNotLocked(claim, strength, snapshot);
  }

  /** Raises 40001 if a commit after a snapshot had a lock that conflicts with a strength. */
  void requireNotLocked(Claim claim, LockStrength strength, long snapshot) {
    if (recent.forbid(claim, strength, snapshot)) {
      throw conflict("changed or locked what it has locked");
    }
  }

  /** Whether a commit after a snapshot has locked a table against writers. */
  boolean wasLocked(long tableId, TransactionSnapshot snapshot) {
    return !recent.isEmpty()
        && (wereRowsLocked(tableId, snapshot.timestamp())
            || recent.forbid(
                Claim.ofWriteRules(tableId), LockStrength.EXCLUSIVE, snapshot.ofDefinitions()));
  }

  /** The same for a commit that has read or rewritten the table's rows under that lock. */
  boolean wereRowsLocked(long tableId, long snapshot) {
    return recent.forbid(Claim.ofTable(tableId), LockStrength.EXCLUSIVE, snapshot);
  }

  /**
   * Whether a commit after a snapshot had an explicit lock of a row that conflicts with a strength.
   */
  boolean wasRowLocked(long tableId, long rowId, LockStrength strength, long snapshot) {
    return !recent.isEmpty() && recent.forbid(new Claim(tableId, rowId), strength, snapshot);
  }

  private boolean changed(Claim claim, long snapshot) {
    TableStore store = state.table(claim.tableId());
    return claim.isTable()
        ? store != null && store.lastCommitTimestamp() > snapshot
        : store == null || !store.standing(claim.rowId());
  }

  /**
   * Whether others have locked what was written.
   *
   * @param rows whether to look at its rows one by one; those that it has the locks of were waited
   *     for, which is all that READ COMMITTED asks for
   */
  private boolean wereLocked(TableWriteSet own, TransactionSnapshot snapshot, boolean rows) {
    if (wasLocked(own.tableId(), snapshot)) {
      return true;
    }
    if (rows && own.endedCount() > 0) {
      for (long[] rowIds : own.endedRows()) {
        for (long rowId : rowIds) {
          if (recent.forbid(
              new Claim(own.tableId(), rowId), LockStrength.EXCLUSIVE, snapshot.timestamp())) {
            return true;
          }
        }
      }
    }
    return false;
  }

  static DatabaseException conflict(String what) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a concurrent transaction has " + what + "; run the transaction again");
  }
}
