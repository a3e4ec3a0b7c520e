package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.FaultPlan;
import io.phenixdb.torture.disk.SimulatedDisk;
import io.phenixdb.torture.workload.Rows;
import io.phenixdb.torture.workload.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A manifest that is written after a failed checkpoint covers no rows that are only in the log. */
class FailedCheckpointTest {
  private final SimulatedDisk disk = SimulatedDisk.forgetful();

  @ParameterizedTest(name = "the checkpoint fails at table {0}, then {2} rows move to {1}")
  @CsvSource({"first, WARM, 10", "second, WARM, 10", "first, WARM, 5", "second, COLD, 10"})
  void aLaterTierMoveLosesNoRows(String failing, Tier target, int movedRows) {
    String acknowledged;
    SimulatedDisk afterPowerFailure;
    try (StorageEngine engine = Engines.open(disk, Durability.ON)) {
      TableDefinition first = create(engine, "first");
      TableDefinition second = create(engine, "second");
      insert(engine, first, 0);
      engine.checkpoint();
      RowIdSet frozen = rowIds(engine, first, movedRows);
      insert(engine, first, 10);
      insert(engine, second, 0);

      disk.setFaults(noSegmentsOf(failing));
      assertThrows(DatabaseException.class, engine::checkpoint);
      disk.setFaults(FaultPlan.NONE);
      engine.moveToTier(first, frozen, target, moved -> {});

      acknowledged = Verification.describe(engine);
      afterPowerFailure =
          disk.crashed(new Crash(Crash.Keep.SOME, Crash.Keep.SOME, 512), new Random(1), false);
    }

    for (SimulatedDisk left : List.of(afterPowerFailure, disk)) {
      try (StorageEngine engine = Engines.open(left, Durability.ON)) {
        assertEquals(acknowledged, Verification.describe(engine));
      }
    }
  }

  @Test
  void garbageThatCannotBeDeletedFailsNothingAndIsDeletedLater() {
    FaultPlan noDeletions =
        (call, path) -> {
          if (call == FaultPlan.Call.DELETE && path.toString().matches(".*\\.(seg|log)")) {
            throw new IOException("injected fault");
          }
        };
    disk.setFaults(noDeletions);
    for (int opening = 1; opening <= 2; opening++) {
      try (StorageEngine engine = Engines.open(disk, Durability.ON)) {
        TableDefinition table = create(engine, "t" + opening);
        for (int i = 0; i < 4; i++) {
          insert(engine, table, 10 * i);
          engine.checkpoint();
        }
        assertEquals(opening, engine.segments().size());
        assertEquals(5 * opening, segmentFiles());
        if (opening == 2) {
          disk.setFaults(FaultPlan.NONE);
          engine.checkpoint();
          assertEquals(6, segmentFiles());
        }
      }
    }
    Engines.open(disk, Durability.ON).close();
    assertEquals(2, segmentFiles());
  }

  @Test
  void encryptionIsIncompleteWhileAPlaintextLogCannotBeDeleted(@TempDir Path folder)
      throws IOException {
    String key = Engines.newKey(folder);
    try (StorageEngine engine = Engines.open(disk, Durability.ON)) {
      insert(engine, create(engine, "t"), 0);
    }
    FaultPlan noDeletions =
        (call, path) -> {
          if (call == FaultPlan.Call.DELETE && path.toString().endsWith(".log")) {
            throw new IOException("injected fault");
          }
        };

    for (boolean deletable : List.of(false, true)) {
      disk.setFaults(deletable ? FaultPlan.NONE : noDeletions);
      try (StorageEngine engine = Engines.open(disk, Durability.ON, key)) {
        while (engine.encryptNext()) {
          // One file at a time.
        }
        assertEquals(deletable, engine.encryption().complete());
      }
    }
  }

  private long segmentFiles() {
    return disk.files().stream().filter(file -> file.toString().endsWith(".seg")).count();
  }

  private static FaultPlan noSegmentsOf(String table) {
    return (call, path) -> {
      if (call == FaultPlan.Call.FORCE && path.toString().contains("main." + table)) {
        throw new IOException("injected fault");
      }
    };
  }

  private static TableDefinition create(StorageEngine engine, String name) {
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      ColumnDefinition id =
          new ColumnDefinition(1, "id", DataType.BIGINT, false, null, IdentityKind.NONE, 0, null);
      TableDefinition table =
          new TableDefinition(
              transaction.newObjectId(),
              new QualifiedName("main", name),
              List.of(id),
              null,
              List.of(),
              List.of(),
              List.of(),
              null,
              null);
      transaction.change(new CatalogChange.CreateTable(table));
      transaction.commit();
      return table;
    }
  }

  private static void insert(StorageEngine engine, TableDefinition table, long from) {
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      transaction.insert(
          table,
          Rows.batch(table, LongStream.range(from, from + 10).mapToObj(List::<Object>of).toList()));
      transaction.commit();
    }
  }

  private static RowIdSet rowIds(StorageEngine engine, TableDefinition table, int count) {
    RowIdSet ids = new RowIdSet();
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      Rows.scan(transaction, table, ScanRequest.ROW_ID)
          .subList(0, count)
          .forEach(row -> ids.add((Long) row.getFirst()));
    }
    return ids;
  }
}
