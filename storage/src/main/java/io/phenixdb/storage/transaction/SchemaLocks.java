package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A transaction's locks of tables and catalog objects on one shard. Confined to its thread.
 *
 * <p>A statement is planned and has its snapshot before it locks. If a lock shows that either is
 * out of date, it raises 40001 and stays held. The session then plans and runs the statement again,
 * where the isolation level allows a new snapshot.
 */
final class SchemaLocks {
  private static final long[] NO_TABLES = {};

  private final LockingTransaction transaction;

  /** The tables whose intention locks it has, and whose write rules it knows. */
  private long[] written = NO_TABLES;

  private long lastShared;

  SchemaLocks(LockingTransaction transaction) {
    this.transaction = transaction;
  }

  private LockRules rules() {
    return transaction.system().sequencer().lockRules();
  }

  /** Takes the intention lock of a writer, before any lock of a row or key. */
  void write(TableDefinition table) {
    for (long tableId : written) {
      if (tableId == table.id()) {
        return;
      }
    }
    transaction.locks().takeWhole(Claim.ofTable(table.id()), LockMode.ROW_EXCLUSIVE, false);
    if (rules().wasLocked(table.id(), transaction.snapshot())) {
      throw LockRules.conflict("changed or locked table " + table.name());
    }
    written = Arrays.copyOf(written, written.length + 1);
    written[written.length - 1] = table.id();
  }

  /** Takes the intention lock that comes before an explicit lock of rows. */
  void lockForRows(TableDefinition table, LockStrength strength) {
    if (strength == LockStrength.EXCLUSIVE) {
      write(table);
    } else if (table.id() != lastShared) {
      lock(table, LockMode.ROW_SHARE, false);
      lastShared = table.id();
    }
  }

  /** As {@link Transaction#lock(TableDefinition, LockMode, boolean)}. */
  void lock(TableDefinition table, LockMode mode, boolean atOnce) {
    Claim claim = Claim.ofTable(table.id());
    if (!atOnce) {
      transaction.locks().takeWhole(claim, mode, false);
    } else if (!transaction.locks().tryTakeWhole(claim, mode)) {
      throw new DatabaseException(
          SqlState.LOCK_NOT_AVAILABLE, "another transaction has locked table " + table.name());
    }
    if (mode.blocksWriters()) {
      relyOn(claim, mode == LockMode.SHARE ? LockStrength.SHARED : LockStrength.EXCLUSIVE);
    } else if (mode == LockMode.ROW_EXCLUSIVE) {
      write(table);
    }
  }

  /**
   * Locks the tables of a change. All are locked before any is checked, so that one repetition is
   * enough.
   */
  void lockTables(Map<Long, TableUse> tables) {
    awaitTables(tables);
    tables.forEach((tableId, use) -> {
      if (use.mode().blocksWriters()) {
        relyOn(
            use.readsRows() ? Claim.ofTable(tableId) : Claim.ofWriteRules(tableId),
            LockStrength.EXCLUSIVE);
      }
    });
  }

  /** The same without the checks. */
  void awaitTables(Map<Long, TableUse> tables) {
    Map<Claim, LockMode> modes = new LinkedHashMap<>();
    tables.forEach((tableId, use) -> modes.put(Claim.ofTable(tableId), use.mode()));
    transaction.locks().takeTables(modes);
  }

  /** Locks a table against other schema changes, and checks that none has come before. */
  void reserve(long tableId) {
    transaction.locks().takeWhole(Claim.ofTable(tableId), LockMode.SHARE_UPDATE_EXCLUSIVE, true);
    rules()
        .requireCurrent(Claim.ofWriteRules(tableId), LockStrength.SHARED, transaction.snapshot());
  }

  /** Locks a catalog object or name. Only shard 0 has such locks. */
  void lockObject(Claim claim, LockStrength strength) {
    transaction.locks().takeWhole(claim, strength.mode(), false);
    relyOn(claim, strength);
  }

  /** Keeps the buckets of a continuous aggregate from becoming final, for a writer of old rows. */
  void shareFinalBuckets(long staleTableId) {
    Claim claim = Claim.ofFinalBuckets(staleTableId);
    transaction.locks().takeWhole(claim, LockStrength.SHARED.mode(), false);
    relyOnRows(claim, LockStrength.SHARED);
  }

  /** As {@link Transaction#tryLockFinalBuckets}. */
  boolean tryLockFinalBuckets(long staleTableId) {
    Claim claim = Claim.ofFinalBuckets(staleTableId);
    boolean locked = transaction.locks().tryTakeWhole(claim, LockStrength.EXCLUSIVE.mode());
    if (locked) {
      relyOnRows(claim, LockStrength.EXCLUSIVE);
    }
    return locked;
  }

  /** For a lock that guards rows, whose snapshot may be older than that of the definitions. */
  private void relyOnRows(Claim claim, LockStrength strength) {
    rules().requireNotLocked(claim, strength, transaction.snapshotTimestamp());
    transaction.locks().unwritten().add(claim, strength);
  }

  /** Checks the version of what is locked, and has the commit check and advance it. */
  private void relyOn(Claim claim, LockStrength strength) {
    rules().requireCurrent(claim, strength, transaction.snapshot());
    transaction.locks().unwritten().add(claim, strength);
  }

  /** As {@link Transaction#lockExplicitly}. */
  void lockExplicitly(TableDefinition table, LockMode mode, boolean atOnce) {
    boolean held = transaction.locks().takeWholeExplicitly(Claim.ofTable(table.id()), mode, atOnce);
    lock(table, mode, !held);
  }

  /** Some of its locks have been released. */
  void forget() {
    written = NO_TABLES;
    lastShared = 0;
  }
}
