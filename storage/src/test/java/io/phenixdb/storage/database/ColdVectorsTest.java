package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Vector indexes over rows that move to the COLD tier and back. */
@Tag("long")
class ColdVectorsTest {
  private static final int DIMENSION = 8;
  private static final int ROWS = 20_000;

  private static final TableDefinition TABLE =
      Tables.table(1, "paper")
          .with("id!", DataType.INTEGER)
          .with("embedding", DataType.vector(DIMENSION, VectorElement.FLOAT32))
          .key(0)
          .define();

  private final Random random = new Random(17);

  private float[] vector() {
    float[] vector = new float[DIMENSION];
    for (int i = 0; i < DIMENSION; i++) {
      vector[i] = random.nextFloat();
    }
    return vector;
  }

  private void insert(StorageEngine engine, int from, int to) {
    List<Object[]> rows = new ArrayList<>();
    for (int id = from; id < to; id++) {
      rows.add(Tables.row(id, vector()));
    }
    Tables.insert(engine, TABLE, rows.toArray(Object[][]::new));
  }

  private static void move(StorageEngine engine, int to, Tier tier) {
    RowIdSet rows = new RowIdSet();
    for (long rowId = 1; rowId <= to; rowId++) {
      rows.add(rowId);
    }
    engine.moveToTier(TABLE, rows, tier, count -> {});
    ((ShardedEngine) engine).shard(0).maintainIndexes();
  }

  /** The nearest rows to some points. */
  private static long[][] nearest(StorageEngine engine, VectorIndexDefinition index, int accuracy) {
    Random queries = new Random(5);
    long[][] found = new long[20][];
    try (Transaction transaction = Tables.begin(engine)) {
      for (int i = 0; i < found.length; i++) {
        float[] query = new float[DIMENSION];
        for (int j = 0; j < DIMENSION; j++) {
          query[j] = queries.nextFloat();
        }
        VectorMatches matches = transaction.read(index).nearest(query, 10, accuracy, null);
        found[i] = Arrays.copyOf(matches.rowIds(), matches.count());
      }
    }
    return found;
  }

  /** That a search through the index finds nearly all that an exact one does. */
  private static void assertFinds(
      long[][] expected, StorageEngine engine, VectorIndexDefinition index) {
    assertArrayEquals(expected, nearest(engine, index, 100));
    long[][] found = nearest(engine, index, 95);
    long both = 0;
    for (int i = 0; i < found.length; i++) {
      both +=
          LongStream.of(found[i])
              .filter(LongStream.of(expected[i]).boxed().toList()::contains)
              .count();
    }
    assertTrue(both >= 180, both + " of 200 were found");
  }

  private static StorageEngine open(@Nullable Path folder) {
    return DatabaseFiles.open(
        new StorageOptions(folder, true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC()));
  }

  private void fill(StorageEngine engine, VectorIndexDefinition index) {
    Tables.create(engine, TABLE);
    insert(engine, 0, ROWS);
    try (Transaction transaction = Tables.begin(engine)) {
      transaction.change(new CatalogChange.CreateVectorIndex(index));
      transaction.commit();
    }
    for (int i = 0; i < 16; i++) {
      ((ShardedEngine) engine).shard(0).maintainIndexes();
    }
  }

  @ParameterizedTest
  @EnumSource(Method.class)
  void anOpeningReadsNoColdVectors(Method method, @TempDir Path folder) {
    VectorIndexDefinition index = Tables.vectorIndex(1, method);
    long[][] before;
    try (StorageEngine engine = open(folder.resolve("db"))) {
      fill(engine, index);
      move(engine, ROWS - 1_000, Tier.COLD);
      before = nearest(engine, index, 100);
    }
    for (int opening = 0; opening < 2; opening++) {
      try (StorageEngine engine = open(folder.resolve("db"))) {
        long read = engine.metrics().cacheUse().misses();
        assertFinds(before, engine, index);
        // What the opening had read would be in the cache.
        assertTrue(engine.metrics().cacheUse().misses() > read);
        assertEquals(opening == 0 ? ROWS : ROWS + 500, engine.derivedIndex(index.id()).entries());
        ((ShardedEngine) engine).shard(0).maintainIndexes();
        assertFinds(before, engine, index);
        if (opening == 0) {
          change(engine);
          move(engine, ROWS - 1_000, Tier.COLD);
          assertTrue(engine.check().clean(), () -> engine.check().problems().toString());
          before = nearest(engine, index, 100);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Method.class)
  void coldVectorsAreReadFromTheTable(Method method) {
    VectorIndexDefinition index = Tables.vectorIndex(1, method);
    try (StorageEngine engine = open(null)) {
      fill(engine, index);
      long[][] before = nearest(engine, index, 100);

      move(engine, ROWS - 1_000, Tier.COLD);
      assertFinds(before, engine, index);

      change(engine);
      long[][] changed = nearest(engine, index, 100);
      move(engine, ROWS - 1_000, Tier.WARM);

      assertFinds(changed, engine, index);
      assertTrue(engine.check().clean(), () -> engine.check().problems().toString());
    }
  }

  /** Deletes and adds rows until freed places are used again. */
  private void change(StorageEngine engine) {
    for (int round = 0; round < 5; round++) {
      try (Transaction transaction = Tables.begin(engine)) {
        for (int i = 0; i < 200; i++) {
          Tables.delete(transaction, TABLE, round * 3_000L + i * 7L);
        }
        transaction.commit();
      }
      engine.checkpoint();
      insert(engine, ROWS + round * 300, ROWS + (round + 1) * 300);
      ((ShardedEngine) engine).shard(0).maintainIndexes();
    }
  }
}
