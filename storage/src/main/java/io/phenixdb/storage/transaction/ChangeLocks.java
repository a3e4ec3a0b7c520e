package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The locks that a schema change has not taken yet. Confined to the transaction's thread. */
final class ChangeLocks {

  private static final long FIRST_PATIENCE_MILLIS = 100;

  private final ChangeScope scope;
  private final LockingTransaction transaction;
  private final List<ChangePart> parts;
  private final SchemaChange.Watcher watcher;
  private final Map<Long, TableUse> tables = new TreeMap<>();
  private final Map<Claim, LockStrength> objects = new LinkedHashMap<>();

  /** Whether the statement will take a new snapshot once it has the locks. */
  private boolean advances;

  /** Locks for the parts of a change, of which the first belongs to {@code transaction}. */
  ChangeLocks(
      ChangeScope scope,
      LockingTransaction transaction,
      List<ChangePart> parts,
      SchemaChange.Watcher watcher) {
    this.watcher = watcher;
    this.scope = scope;
    this.parts = parts;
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
    if (!advances && change.tables().values().stream().anyMatch(TableUse::readsRows)) {
      take();
    }
  }

  /** For the table of {@link OnlineChange#copyOnline}. */
  void addSource(long tableId) {
    advances = true;
    tables.merge(tableId, new TableUse(LockMode.ACCESS_EXCLUSIVE, true), TableUse::and);
    objects.put(Claim.ofObject(tableId), LockStrength.EXCLUSIVE);
  }

  void addWritersOf(long tableId) {
    tables.merge(tableId, new TableUse(LockMode.SHARE_ROW_EXCLUSIVE, false), TableUse::and);
  }

  /** Keeps other schema changes out, so that the work on rows is not wasted. */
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
    if (tables.values().stream().anyMatch(use -> use.mode().blocksWriters())) {
      watcher.locksWriters();
      int mark = scope.transaction().markLocks();
      awaitTables(mark);
      if (!objects.entrySet().stream()
          .allMatch(
              each -> transaction.locks().tryTakeWhole(each.getKey(), each.getValue().mode()))) {
        scope.transaction().releaseLocks(mark);
        takeObjects();
        return takeUnless(late);
      }
      if (late.getAsBoolean()) {
        scope.transaction().releaseLocks(mark);
        return false;
      }
    }
    if (!tables.isEmpty()) {
      parts.forEach(part -> part.lockTables(tables));
    }
    tables.clear();
    advances = false;
    takeObjects();
    return true;
  }

  /**
   * In a cluster each shard has its own locks. It never waits long on one while it blocks the
   * writers of another.
   */
  private void awaitTables(int mark) {
    for (long patienceMillis = FIRST_PATIENCE_MILLIS; ; patienceMillis *= 2) {
      parts.getFirst().awaitTables(tables);
      ChangePart busy = firstBusy(patienceMillis);
      if (busy == null) {
        return;
      }
      scope.transaction().releaseLocks(mark);
      scope.orderWriters();
      busy.awaitTables(tables);
      scope.transaction().releaseLocks(mark);
    }
  }

  private @Nullable ChangePart firstBusy(long patienceMillis) {
    for (ChangePart part : parts.subList(1, parts.size())) {
      if (!part.tryTables(tables, patienceMillis)) {
        return part;
      }
    }
    return null;
  }

  private void takeObjects() {
    objects.forEach(transaction.schemaLocks()::lockObject);
    objects.clear();
  }
}
