package io.phenixdb.storage.transaction;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.database.Tables;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.table.TableStore;
import org.junit.jupiter.api.Test;

class BulkKeyCheckTest {
  private static final TableDefinition TABLE =
      Tables.table(1, "t").with("id!", DataType.BIGINT).key(0).define();

  /** Transactions of one thread pass each other's key locks. */
  @Test
  void onlyALaterRowWithOneOfItsKeysOutdatesIt() {
    try (StorageEngine engine = DatabaseFiles.open(StorageOptions.inMemory())) {
      Tables.create(engine, TABLE);
      try (EngineTransaction bulk = (EngineTransaction) Tables.begin(engine)) {
        var _ = Tables.insert(bulk, TABLE, Tables.row(1L), Tables.row(2L), Tables.row(3L));
        TableStore store = bulk.system().state().table(TABLE.id());
        TableWriteSet own = bulk.writeSet().table(TABLE.id());
        BulkKeyCheck check = BulkKeyCheck.run(bulk, store, own, TABLE);

        Tables.insert(engine, TABLE, Tables.row(4L));
        assertFalse(check.mayBeOutdated());
        Tables.insert(engine, TABLE, Tables.row(2L));
        assertTrue(check.mayBeOutdated());
        assertNull(BulkKeyCheck.run(bulk, store, own, TABLE));
      }
    }
  }
}
