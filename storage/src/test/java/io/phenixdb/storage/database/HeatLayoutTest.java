package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.EngineMetrics.CacheUse;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.TierMove;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are read often come to lie together, and nobody can tell by the answers. */
class HeatLayoutTest {
  private static final int ROWS = 40_960;
  private static final int HOT_STEP = 50;

  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("name", DataType.VARCHAR)
          .key(0)
          .define();

  @TempDir Path folder;

  private final MovingClock clock = new MovingClock();

  /** A database whose cache holds a tenth of the rows. */
  private StorageEngine open() {
    OperationOptions operations = OperationOptions.defaults().withBlockCacheBytes(128 << 10);
    return DatabaseFiles.open(
        new StorageOptions(folder, true, Durability.OFF, 10, 16_384, null, false, clock)
            .with(operations),
        new NoDerivedIndexes());
  }

  private StorageEngine create() {
    StorageEngine engine = open();
    Tables.create(engine, TABLE);
    Object[][] rows = new Object[ROWS][];
    for (int i = 0; i < ROWS; i++) {
      rows[i] = row(i, "name " + i);
    }
    Tables.insert(engine, TABLE, rows);
    engine.checkpoint();
    return engine;
  }

  private static void lookUp(StorageEngine engine, long key) {
    try (Transaction transaction = Tables.begin(engine)) {
      assertEquals(List.of(key, "name " + key), Tables.get(transaction, TABLE, key));
    }
  }

  /** Looks up hot rows alone; returns how many blocks had to be decoded. */
  private static long readHotRows(StorageEngine engine, Random random, int times) {
    CacheUse before = engine.cacheUse(TABLE.id());
    for (int i = 0; i < times; i++) {
      lookUp(engine, (long) random.nextInt(ROWS / HOT_STEP) * HOT_STEP);
    }
    return engine.cacheUse(TABLE.id()).misses() - before.misses();
  }

  private static List<List<Object>> sorted(List<List<Object>> rows) {
    List<List<Object>> all = new ArrayList<>(rows);
    all.sort(Comparator.comparing(row -> (Long) row.getFirst()));
    return all;
  }

  @Test
  void rowsThatAreReadOftenComeTogetherAndStayInMemory() {
    try (StorageEngine engine = create()) {
      List<List<Object>> before = sorted(Tables.scan(engine, TABLE));
      long scattered = readHotRows(engine, new Random(1), 10_000);
      clock.advance(Duration.ofMinutes(10));
      assertEquals(ROWS, engine.placeByHeat());
      long together = readHotRows(engine, new Random(2), 10_000);
      assertTrue(together * 20 < scattered, together + " misses after " + scattered);
      assertEquals(before, sorted(Tables.scan(engine, TABLE)));
      assertTrue(engine.check().problems().isEmpty());
      List<SegmentHeat> busy =
          engine.heat().stream().filter(heat -> heat.heat() != HeatClass.IDLE).toList();
      assertEquals(ROWS / HOT_STEP + 1, busy.stream().mapToLong(SegmentHeat::rows).sum(), 1);
      assertEquals(0, engine.placeByHeat());
    }
  }

  @Test
  void aMoveTellsWhatItWasToSaveAndWhatItSaved() {
    try (StorageEngine engine = create()) {
      readHotRows(engine, new Random(1), 10_000);
      engine.placeByHeat();
      readHotRows(engine, new Random(2), 10_000);
      engine.placeByHeat();
      TierMove move = engine.tierMoves().getFirst();
      assertEquals(ROWS, move.rows());
      assertEquals(1, known(move.expectedSaving()), 0.1);
      assertEquals(1, known(move.observedSaving()), 0.1);
    }
  }

  private static double known(@Nullable Double saving) {
    assertNotNull(saving);
    return saving;
  }

  @Test
  void scansAloneMoveNothing() {
    try (StorageEngine engine = create()) {
      for (int i = 0; i < 50; i++) {
        Tables.scan(engine, TABLE);
      }
      assertEquals(0, engine.placeByHeat());
      assertEquals(List.of(), engine.tierMoves());
    }
  }

  @Test
  void aScanDoesNotDestroyTheLayout() {
    try (StorageEngine engine = create()) {
      readHotRows(engine, new Random(1), 10_000);
      engine.placeByHeat();
      for (long key = 0; key < ROWS; key++) {
        lookUp(engine, key);
      }
      engine.placeByHeat();
      long together = readHotRows(engine, new Random(2), 10_000);
      assertTrue(together < 100, together + " misses");
    }
  }

  @Test
  void theLayoutOutlivesCompactionAndReopening() {
    try (StorageEngine engine = create()) {
      readHotRows(engine, new Random(1), 10_000);
      engine.placeByHeat();
      try (Transaction transaction = Tables.begin(engine)) {
        long[] doomed =
            LongStream.range(0, ROWS)
                .filter(key -> key % HOT_STEP != 0 && key % 10 != 1)
                .map(key -> transaction.read(TABLE).lookupLong(0, key))
                .toArray();
        transaction.delete(TABLE, doomed, doomed.length);
        transaction.commit();
      }
      engine.checkpoint();
    }
    clock.advance(Duration.ofDays(3));
    try (StorageEngine engine = open()) {
      engine.checkpoint();
      long together = readHotRows(engine, new Random(2), 10_000);
      assertTrue(together < 100, together + " misses");
      assertEquals(ROWS / HOT_STEP + 1 + ROWS / 10, Tables.scan(engine, TABLE).size());
    }
  }

  @Test
  void whatWasInMemoryIsThereAgainAfterReopening() {
    try (StorageEngine engine = create()) {
      readHotRows(engine, new Random(1), 10_000);
      engine.placeByHeat();
      readHotRows(engine, new Random(2), 10_000);
    }
    try (StorageEngine engine = open()) {
      ((ShardedEngine) engine).shard(0).warmUp();
      assertEquals(0, readHotRows(engine, new Random(3), 1_000));
    }
  }
}
