package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The files of vector indexes: written by checkpoints, used by openings, never needed. */
@Tag("long")
class IndexFilesTest {
  private static final int DIMENSION = 8;
  private static final int ROWS = 6_000;
  private static final TableDefinition PAPER =
      Tables.table(1, "paper")
          .with("id!", DataType.INTEGER)
          .with("title", DataType.VARCHAR)
          .with("embedding", DataType.vector(DIMENSION, VectorElement.FLOAT32))
          .key(0)
          .define();

  @TempDir Path folder;

  private StorageEngine open() {
    return DatabaseFiles.open(
        new StorageOptions(
            folder.resolve("db"), true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC()));
  }

  private static void insert(StorageEngine engine, int from, int to) {
    Random random = new Random(from);
    List<Object[]> rows = new ArrayList<>();
    for (int id = from; id < to; id++) {
      float[] vector = new float[DIMENSION];
      for (int i = 0; i < DIMENSION; i++) {
        vector[i] = random.nextFloat();
      }
      rows.add(Tables.row(id, "paper " + id, id % 10 == 9 ? null : vector));
    }
    Tables.insert(engine, PAPER, rows.toArray(Object[][]::new));
  }

  private static void change(StorageEngine engine, CatalogChange change) {
    try (Transaction transaction = Tables.begin(engine)) {
      transaction.change(change);
      transaction.commit();
    }
  }

  /** A database with an index that has settled, closed. */
  private void create(VectorIndexDefinition index) {
    try (StorageEngine engine = open()) {
      Tables.create(engine, PAPER);
      insert(engine, 0, ROWS);
      change(engine, new CatalogChange.CreateVectorIndex(index));
      settle(engine, index);
    }
  }

  private static void settle(StorageEngine engine, VectorIndexDefinition index) {
    for (int i = 0; i < 16; i++) {
      ((ShardedEngine) engine).shard(0).maintainIndexes();
    }
    assertEquals("ready", engine.derivedIndex(index.id()).state());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("db").resolve("indexes"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Whether nearest rows, known to be exact with this accuracy, are found. */
  private static void assertSearches(StorageEngine engine, VectorIndexDefinition index, int rows) {
    assertEquals(rows, engine.derivedIndex(index.id()).entries());
    try (Transaction transaction = Tables.begin(engine)) {
      float[] query = new float[DIMENSION];
      long[] exact = transaction.read(index).nearest(query, 10, 100, null).rowIds();
      long[] found = transaction.read(index).nearest(query, 10, 99, null).rowIds();
      long common =
          Stream.of(exact).flatMapToLong(Arrays::stream).filter(id -> has(found, id)).count();
      assertTrue(common >= 8, () -> common + " of 10 neighbours");
    }
    CheckReport report = engine.check();
    assertTrue(report.clean(), () -> report.problems().toString());
  }

  private static boolean has(long[] rowIds, long wanted) {
    return Arrays.stream(rowIds).anyMatch(id -> id == wanted);
  }

  @Test
  void replacedFilesDoNotWaitForSnapshots() throws IOException {
    VectorIndexDefinition index = Tables.vectorIndex(2, Method.RPI);
    create(index);
    try (StorageEngine engine = open();
        Transaction old = Tables.begin(engine)) {
      float[] query = new float[DIMENSION];
      long[] nearest = old.read(index).nearest(query, 10, 100, null).rowIds();
      List<Path> before = files();
      insert(engine, ROWS, 2 * ROWS);
      settle(engine, index);
      engine.checkpoint();
      assertEquals(1, files().size());
      assertNotEquals(before, files());
      assertArrayEquals(nearest, old.read(index).nearest(query, 10, 100, null).rowIds());
    }
  }

  /** An index that was restored has its measurement; one that was built has to measure first. */
  private static boolean isRestored(StorageEngine engine, VectorIndexDefinition index) {
    return !Double.isNaN(
        Objects.requireNonNull(engine.derivedIndex(index.id()).vectors()).measuredRecall());
  }

  @ParameterizedTest
  @EnumSource(value = Method.class)
  void anOpeningTakesTheIndexFromItsFile(Method method) throws IOException {
    VectorIndexDefinition index = Tables.vectorIndex(2, method);
    create(index);
    assertEquals(1, files().size());
    try (StorageEngine engine = open()) {
      assertTrue(isRestored(engine, index));
      assertSearches(engine, index, ROWS * 9 / 10);
      // A few changes do not make a new file; the log brings them to the next opening.
      insert(engine, ROWS, ROWS + 20);
      try (Transaction transaction = Tables.begin(engine)) {
        Tables.delete(transaction, PAPER, 5);
        transaction.commit();
      }
    }
    List<Path> files = files();
    try (StorageEngine engine = open()) {
      assertEquals(files, files());
      assertTrue(isRestored(engine, index));
      assertSearches(engine, index, ROWS * 9 / 10 + 18 - 1);
      insert(engine, ROWS + 20, 2 * ROWS);
      settle(engine, index);
      engine.checkpoint();
      assertEquals(1, files().size());
      assertTrue(!files.equals(files()));
    }
    try (StorageEngine engine = open()) {
      assertTrue(isRestored(engine, index));
      change(engine, new CatalogChange.DropIndex(index.id()));
      engine.checkpoint();
      engine.checkpoint();
      assertEquals(List.of(), files());
    }
  }

  @ParameterizedTest
  @EnumSource(value = Method.class)
  void anInterruptedBuildGoesOnWhereItWasSaved(Method method) {
    VectorIndexDefinition index = Tables.vectorIndex(2, method);
    int rows = 100_000;
    long arranged;
    try (StorageEngine engine = open()) {
      Tables.create(engine, PAPER);
      insert(engine, 0, rows);
      change(engine, new CatalogChange.CreateVectorIndex(index));
      assertEquals(0, arranged(engine, index));
      ((ShardedEngine) engine).shard(0).maintainIndexes();
      engine.checkpoint();
      arranged = arranged(engine, index);
      assertTrue(arranged > 0 && arranged < rows / 2, () -> "arranged: " + arranged(engine, index));
      assertSearches(engine, index, rows * 9 / 10);
    }
    try (StorageEngine engine = open()) {
      assertEquals("building", engine.derivedIndex(index.id()).state());
      assertEquals(arranged, arranged(engine, index));
      settle(engine, index);
      assertEquals(rows * 9 / 10, arranged(engine, index));
      assertSearches(engine, index, rows * 9 / 10);
    }
  }

  @Test
  void aWaitForANewIndexEndsWhenItIsArrangedOrNobodyArrangesIt() {
    VectorIndexDefinition index = Tables.vectorIndex(2, Method.HNSW);
    int rows = 80_000;
    try (StorageEngine engine = open()) {
      Tables.create(engine, PAPER);
      insert(engine, 0, rows);
      change(engine, new CatalogChange.CreateVectorIndex(index));
      engine.awaitArranged(index.id(), (arranged, total) -> true);
      assertEquals(0, arranged(engine, index), "there is no background");
    }
    try (StorageEngine engine =
        DatabaseFiles.open(
            new StorageOptions(
                folder.resolve("db"),
                true,
                Durability.OFF,
                10,
                1024,
                null,
                true,
                Clock.systemUTC()))) {
      engine.awaitArranged(index.id(), (arranged, total) -> true);
      assertNotEquals("building", engine.derivedIndex(index.id()).state());
      assertSearches(engine, index, rows * 9 / 10);
    }
  }

  private static long arranged(StorageEngine engine, VectorIndexDefinition index) {
    return Objects.requireNonNull(engine.derivedIndex(index.id()).vectors()).inStructure();
  }

  @Test
  void aMissingOrDamagedFileIsReplaced() throws IOException {
    VectorIndexDefinition index = Tables.vectorIndex(2, Method.RPI);
    create(index);
    Path file = files().getFirst();
    byte[] whole = Files.readAllBytes(file);
    for (int damage = 0; damage < 4; damage++) {
      byte[] bytes = Arrays.copyOf(whole, damage == 0 ? whole.length / 3 : whole.length);
      bytes[damage * 1000] ^= 4;
      file = files().getFirst();
      Files.delete(file);
      if (damage < 3) {
        Files.write(file, bytes);
      }
      String name = file.getFileName().toString();
      try (StorageEngine engine = open()) {
        assertTrue(!isRestored(engine, index));
        assertTrue(engine.check().problems().toString().contains(name));
        settle(engine, index);
        engine.checkpoint();
        assertSearches(engine, index, ROWS * 9 / 10);
      }
      try (StorageEngine engine = open()) {
        assertTrue(isRestored(engine, index));
        assertSearches(engine, index, ROWS * 9 / 10);
      }
    }
  }

  @Test
  void aFileThatRotsWhileTheDatabaseIsOpenIsReplacedToo() throws IOException {
    VectorIndexDefinition index = Tables.vectorIndex(2, Method.RPI);
    create(index);
    try (StorageEngine engine = open()) {
      Files.write(files().getFirst(), new byte[100]);
      assertEquals(1, engine.check().problems().size());
      engine.checkpoint();
      assertSearches(engine, index, ROWS * 9 / 10);
    }
  }

  @Test
  void aRestoredBackupHasItsIndexes() throws IOException {
    VectorIndexDefinition index = Tables.vectorIndex(2, Method.RPI);
    create(index);
    try (StorageEngine engine = open()) {
      engine.backup(folder.resolve("backup"), (done, all) -> {});
    }
    BackupRestore.restore(
        Encryption.none(new LocalDisk()),
        new BackupRestore.Request(
            folder.resolve("backup"), folder.resolve("restored"), List.of(), null),
        (done, all) -> {});
    Files.move(folder.resolve("db"), folder.resolve("before"));
    Files.move(folder.resolve("restored"), folder.resolve("db"));
    try (StorageEngine engine = open()) {
      assertTrue(isRestored(engine, index));
      assertSearches(engine, index, ROWS * 9 / 10);
    }
  }
}
