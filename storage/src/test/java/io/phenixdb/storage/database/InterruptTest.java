package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever an interrupted thread does with a database works, and harms nobody else. */
class InterruptTest {
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.INTEGER)
          .with("name", DataType.VARCHAR)
          .key(0)
          .define();

  @TempDir Path folder;
  private int key;

  @AfterEach
  void clear() {
    boolean unused = Thread.interrupted();
  }

  private StorageEngine open(Path path, boolean journal) {
    JournalOptions options = JournalOptions.off().withAudit(journal).withChanges(journal);
    return DatabaseFiles.open(
        new StorageOptions(path, true, Durability.ON, 10, 1024, null, false, Clock.systemUTC())
            .with(OperationOptions.defaults().withJournal(options.withAccesses(journal))));
  }

  /** Runs something on an interrupted thread, which stays interrupted. */
  private static void interrupted(Runnable action) {
    Thread.currentThread().interrupt();
    action.run();
    assertTrue(Thread.interrupted(), "the interrupt belongs to the caller");
  }

  private void insert(StorageEngine engine) {
    Tables.insert(engine, TABLE, row(key, "name " + key));
    key++;
  }

  @Test
  void theFirstCommitAfterOpeningGoesThrough() {
    StorageEngine[] engine = new StorageEngine[1];
    for (int opening = 0; opening < 3; opening++) {
      boolean first = opening == 0;
      interrupted(() -> engine[0] = open(folder, false));
      interrupted(() -> {
        if (first) {
          Tables.create(engine[0], TABLE);
        }
        insert(engine[0]);
      });
      insert(engine[0]);
      assertFalse(engine[0].metrics().logFailed());
      interrupted(engine[0]::close);
    }
  }

  @Test
  void segmentsLogFilesAndBackupsAreWrittenAndRead() {
    try (StorageEngine engine = open(folder.resolve("db"), false)) {
      Tables.create(engine, TABLE);
      String large = "x".repeat(100_000);
      interrupted(() -> {
        // More than a log file holds.
        for (int commit = 0; commit < 7; commit++) {
          Object[][] rows = new Object[100][];
          for (int i = 0; i < rows.length; i++) {
            rows[i] = row(key++, large + i);
          }
          Tables.insert(engine, TABLE, rows);
        }
        engine.checkpoint();
        engine.moveToTier(TABLE, rowIds(engine), Tier.COLD, moved -> {});
        var unused = engine.backup(folder.resolve("backup"), (done, total) -> {});
      });
      insert(engine);
      interrupted(() -> assertEquals(List.of(), engine.check().problems()));
      assertEquals(key, count(engine));
    }
  }

  @Test
  void theJournalIsWrittenAndRead() {
    StorageEngine[] engine = new StorageEngine[1];
    for (int opening = 0; opening < 2; opening++) {
      interrupted(() -> engine[0] = open(folder, true));
      if (opening == 0) {
        Tables.create(engine[0], TABLE);
      }
      int before = key;
      interrupted(() -> {
        insert(engine[0]);
        engine[0].journal().audit("SETTING", "ann", "SET a = " + key);
        engine[0].checkpoint();
      });
      insert(engine[0]);
      interrupted(() -> assertEquals(before + 2, changes(engine[0]).size()));
      assertEquals(before + 2, changes(engine[0]).size());
      interrupted(() -> assertEquals(2 + before / 2, engine[0].journal().auditTrail().size()));
      interrupted(engine[0]::close);
    }
  }

  private static List<Long> changes(StorageEngine engine) {
    List<Long> commits = new ArrayList<>();
    engine.journal().changes(TABLE.id(), 0, (index, timestamp, changes) -> commits.add(index));
    return commits;
  }

  private static int count(StorageEngine engine) {
    try (Transaction transaction = Tables.begin(engine)) {
      return Tables.scan(transaction, TABLE, 0).size();
    }
  }

  private static RowIdSet rowIds(StorageEngine engine) {
    RowIdSet ids = new RowIdSet();
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.scan(transaction, TABLE, ScanRequest.ROW_ID)
          .forEach(values -> ids.add((Long) values.getFirst()));
    }
    return ids;
  }
}
