package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.lock.Claim;
import io.phenixdb.storage.transaction.ChangeFootprint.TableUse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The locks that a schema change has not taken yet. Confined to the transaction's thread. */
final class ChangeLocks {

  private final EngineTransaction transaction;
  private final Map<Long, TableUse> tables = new TreeMap<>();
  private final Map<Claim, LockStrength> objects = new LinkedHashMap<>();

  ChangeLocks(EngineTransaction transaction) {
    this.transaction = transaction;
  }

  /** Adds the locks of a change. One that relies on the rows of its snapshot takes them at once. */
  void add(ChangeFootprint change) {
    change.tables().forEach((id, use) -> tables.merge(id, use, TableUse::and));
    change
        .objects()
        .forEach((claim, strength) ->
            objects.merge(
                claim,
                strength,
                (known, added) -> known == LockStrength.EXCLUSIVE ? known : added));
    if (change.tables().values().stream().anyMatch(TableUse::readsRows)) {
      take();
    }
  }

  void addWritersOf(long tableId) {
    tables.merge(tableId, new TableUse(LockMode.SHARE_ROW_EXCLUSIVE, false), TableUse::and);
  }

  /** Keeps other schema changes out, so that the work on rows is not in vain. */
  void reserve() {
    tables.keySet().forEach(transaction.schemaLocks()::reserve);
    takeObjects();
  }

  /** Takes them all. */
  void take() {
    var _ = takeUnless(() -> false);
  }

  /**
   * Takes them all. It does not keep writers out while it waits for an object, which an index build
   * may hold for long.
   *
   * @param late asked once writers are locked out; if so, they may continue and the result is false
   */
  boolean takeUnless(BooleanSupplier late) {
    if (transaction.scope() instanceof LocalScope
        && tables.values().stream().anyMatch(use -> use.mode().blocksWriters())) {
      int mark = transaction.markLocks();
      transaction.schemaLocks().awaitTables(tables);
      if (!objects.entrySet().stream()
          .allMatch(
              each -> transaction.locks().tryTakeWhole(each.getKey(), each.getValue().mode()))) {
        transaction.releaseLocks(mark);
        takeObjects();
        return takeUnless(late);
      }
      if (late.getAsBoolean()) {
        transaction.releaseLocks(mark);
        return false;
      }
    }
    transaction.schemaLocks().lockTables(tables);
    tables.clear();
    takeObjects();
    return true;
  }

  private void takeObjects() {
    objects.forEach(transaction.schemaLocks()::lockObject);
    objects.clear();
  }
}
