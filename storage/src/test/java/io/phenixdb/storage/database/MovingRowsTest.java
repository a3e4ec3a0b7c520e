package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are fetched while they move to other places of other segments. */
@Tag("long")
class MovingRowsTest {
  private static final int ROWS = 12_000;
  private static final int MOVES = 60;
  private static final TableDefinition TABLE =
      Tables.table(1, "t").with("id!", DataType.BIGINT).with("n", DataType.BIGINT).key(0).define();

  /** A block of before with a position of after would give another row. */
  @Test
  void aRowIsFoundWhereItIs() throws Exception {
    StorageOptions options =
        new StorageOptions(null, true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC());
    AtomicBoolean moving = new AtomicBoolean(true);
    try (StorageEngine engine = DatabaseFiles.open(options);
        ExecutorService readers = Executors.newSingleThreadExecutor()) {
      Tables.create(engine, TABLE);
      List<Object[]> rows = new ArrayList<>();
      for (int id = 1; id <= ROWS; id++) {
        rows.add(Tables.row(id, 7L * id));
      }
      Tables.insert(engine, TABLE, rows.toArray(Object[][]::new));
      Future<?> reader =
          readers.submit(() -> {
            while (moving.get()) {
              fetch(engine);
            }
          });
      Random random = new Random(4);
      for (int i = 0; i < MOVES && !reader.isDone(); i++) {
        RowIdSet some = new RowIdSet();
        for (long rowId = 1; rowId <= ROWS; rowId++) {
          if (random.nextInt(3) > 0) {
            some.add(rowId);
          }
        }
        engine.moveToTier(TABLE, some, Tier.values()[1 + i % 2], count -> {});
      }
      moving.set(false);
      reader.get();
    }
  }

  /** Dead rows may be more than a segment holds. */
  @Test
  void rowsBehindManyDeadOnesGetIntoSegments(@TempDir Path folder) {
    StorageOptions options =
        new StorageOptions(folder, true, Durability.OFF, 10, 4096, null, false, Clock.systemUTC());
    try (StorageEngine engine = DatabaseFiles.open(options)) {
      Tables.create(engine, TABLE);
      for (int first = 0; first < 20_000; first += 5_000) {
        Object[][] rows = new Object[5_000][];
        for (int i = 0; i < rows.length; i++) {
          rows[i] = Tables.row(first + i, 7L);
        }
        Tables.insert(engine, TABLE, rows);
      }
      try (Transaction transaction = Tables.begin(engine)) {
        for (int id = 0; id < 15_000; id++) {
          Tables.delete(transaction, TABLE, id);
        }
        transaction.commit();
      }
      engine.checkpoint();
      assertEquals(5_000, Tables.scan(engine, TABLE).size());
    }
  }

  private static void fetch(StorageEngine engine) {
    long[] rowIds = new long[ROWS];
    for (int i = 0; i < ROWS; i++) {
      rowIds[i] = 1 + i * 5_003L % ROWS;
    }
    try (Transaction transaction = Tables.begin(engine)) {
      TableReader table = transaction.read(TABLE);
      Batch batch = table.fetch(rowIds, ROWS, new int[] {0, 1}, new ScanStatistics());
      LongColumn ids = (LongColumn) batch.column(0);
      LongColumn numbers = (LongColumn) batch.column(1);
      for (int i = 0; i < ROWS; i++) {
        assertEquals(rowIds[i], ids.get(i));
        assertEquals(7 * rowIds[i], numbers.get(i));
      }
    }
  }
}
