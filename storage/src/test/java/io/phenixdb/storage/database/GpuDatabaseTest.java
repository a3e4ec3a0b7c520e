package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.index.gpu.StandInDriver;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.log.manifest.SettingsFile;
import io.phenixdb.storage.table.search.DerivedIndexes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A database whose vector indexes have a card. */
class GpuDatabaseTest {
  private static final int ROWS = 1500;
  private static final TableDefinition TABLE =
      Tables.table(1, "paper")
          .with("id!", DataType.INTEGER)
          .with("embedding", DataType.vector(2, VectorElement.FLOAT32))
          .key(0)
          .define();

  /** Rows 1, 2, ... lie at x = id; every tenth has no vector. */
  private static void fill(StorageEngine engine, VectorIndexDefinition index, int rows) {
    Tables.create(engine, TABLE);
    Tables.insert(
        engine,
        TABLE,
        IntStream.rangeClosed(1, rows)
            .mapToObj(id -> Tables.row(id, id % 10 == 0 ? null : new float[] {id, 0}))
            .toArray(Object[][]::new));
    try (Transaction transaction = Tables.begin(engine)) {
      transaction.change(new CatalogChange.CreateVectorIndex(index));
      transaction.commit();
    }
  }

  private static long[] nearest(Transaction transaction, VectorIndexDefinition index) {
    VectorMatches found = transaction.read(index).nearest(new float[] {700.2f, 0}, 3, 100, null);
    return Arrays.copyOf(found.rowIds(), found.count());
  }

  @ParameterizedTest
  @EnumSource(names = {"RPI", "HNSW"})
  void exactSearchesSeeTheirSnapshotsAndClosingFreesTheCard(Method method) {
    VectorIndexDefinition index = Tables.vectorIndex(1, method);
    try (StandInDriver driver = new StandInDriver()) {
      Accelerators accelerators = driver.gpu(StandInDriver.EAGER).accelerators();
      try (StorageEngine engine =
          DatabaseFiles.open(StorageOptions.inMemory(), new DerivedIndexes(accelerators))) {
        fill(engine, index, ROWS);
        try (Transaction before = Tables.begin(engine)) {
          for (int i = 0; i < 3; i++) {
            assertArrayEquals(new long[] {701, 699, 702}, nearest(before, index));
          }
          try (Transaction deleting = Tables.begin(engine)) {
            Tables.delete(deleting, TABLE, 700L + 1);
            deleting.commit();
          }
          Tables.insert(engine, TABLE, Tables.row(ROWS + 1, new float[] {700, 0}));
          try (Transaction after = Tables.begin(engine)) {
            assertArrayEquals(new long[] {ROWS + 1, 699, 702}, nearest(after, index));
          }
          assertArrayEquals(new long[] {701, 699, 702}, nearest(before, index));
        }
        String status = engine.derivedIndex(index.id()).gpu();
        assertTrue(status.startsWith("Stand-in: 1344 vectors held, 3 searches, 1350"), status);
      }
    }
  }

  @Test
  void theSettingTurnsItOff(@TempDir Path folder) throws IOException {
    StorageOptions options =
        new StorageOptions(folder, true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC());
    VectorIndexDefinition index = Tables.vectorIndex(1, Method.RPI);
    try (StorageEngine engine = DatabaseFiles.open(options)) {
      fill(engine, index, 5);
      assertEquals("not needed so far", engine.derivedIndex(index.id()).gpu());
    }
    Files.writeString(folder.resolve(SettingsFile.NAME), "gpu = off");
    try (StorageEngine engine = DatabaseFiles.open(options)) {
      assertEquals("off", engine.derivedIndex(index.id()).gpu());
    }
  }
}
