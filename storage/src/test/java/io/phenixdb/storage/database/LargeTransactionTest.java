package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.HotMemory.Overflow;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions that are many times larger than the memory for new rows. */
@Tag("long")
final class LargeTransactionTest {
  private static final long BUDGET = 2 << 20;
  private static final int ROWS = 50_000;
  private static final int BATCH = 1_000;
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("text", DataType.VARCHAR)
          .key(0)
          .define();

  @TempDir private Path folder;

  private static StorageEngine open(Path path) {
    return DatabaseFiles.open(
        new StorageOptions(path, true, Durability.OFF, 10, 8_192, null, false, Clock.systemUTC())
            .with(new HotMemory(BUDGET, Overflow.FREEZE)),
        new NoDerivedIndexes());
  }

  /** What a crash of the process would leave. */
  private Path crashed(Path database) throws IOException {
    Path copy = folder.resolve("copy");
    try (Stream<Path> files = Files.walk(database)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        if (!file.startsWith(database.resolve("tmp"))) {
          Files.copy(file, copy.resolve(database.relativize(file).toString()));
        }
      }
    }
    return copy;
  }

  private static String text(long id, int version) {
    return id + " " + "x".repeat(100) + version;
  }

  /** The rows that should be there, and the same operations on them. */
  private static final class Model {
    final TreeMap<Long, String> rows = new TreeMap<>();

    void insert(Transaction transaction, List<Long> ids) {
      for (int from = 0; from < ids.size(); from += BATCH) {
        List<Long> some = ids.subList(from, Math.min(ids.size(), from + BATCH));
        var unused =
            Tables.insert(
                transaction,
                TABLE,
                some.stream().map(id -> Tables.row(id, text(id, 0))).toArray(Object[][]::new));
        some.forEach(id -> rows.put(id, text(id, 0)));
      }
    }

    void check(StorageEngine engine) {
      try (Transaction transaction = Tables.begin(engine)) {
        check(transaction);
      }
    }

    void check(Transaction transaction) {
      TreeMap<Long, String> found = new TreeMap<>();
      for (List<Object> row : Tables.scan(transaction, TABLE, 0, 1)) {
        assertNull(found.put((Long) row.get(0), (String) row.get(1)), "a row comes twice");
      }
      assertEquals(rows.size(), found.size());
      assertEquals(rows, found);
      Random random = new Random(9);
      for (int i = 0; i < 200; i++) {
        long id = random.nextInt(2 * ROWS);
        List<Object> row = Tables.get(transaction, TABLE, id);
        assertEquals(rows.get(id), row == null ? null : row.get(1));
      }
    }
  }

  private static List<Long> ids(long first, int count, Random random) {
    List<Long> ids = new ArrayList<>();
    for (long id = first; id < first + count; id++) {
      ids.add(id);
    }
    if (random.nextBoolean()) {
      Collections.shuffle(ids, random);
    }
    return ids;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void everythingInOneIsThereAfterwardsAndAfterACrash(long seed) throws IOException {
    Random random = new Random(seed);
    Path database = folder.resolve("db");
    Model model = new Model();
    try (StorageEngine engine = open(database)) {
      Tables.create(engine, TABLE);
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, random));
        model.check(transaction);
        for (long id = 0; id < ROWS; id += 1 + random.nextInt(40)) {
          if (random.nextBoolean()) {
            Tables.delete(transaction, TABLE, id);
            model.rows.remove(id);
          } else {
            Tables.update(transaction, TABLE, id, id, text(id, 1));
            model.rows.put(id, text(id, 1));
          }
        }
        int savepoint = transaction.position();
        transaction.truncate(TABLE);
        assertEquals(List.of(), Tables.scan(transaction, TABLE, 0));
        transaction.rollbackTo(savepoint);
        model.check(transaction);
        assertEquals(0, Tables.scan(engine, TABLE).size());
        transaction.commit();
      }
      model.check(engine);
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(ROWS, 100, random));
        transaction.commit();
      }
      try (StorageEngine recovered = open(crashed(database))) {
        model.check(recovered);
        recovered.checkpoint();
        model.check(recovered);
      }
      engine.checkpoint();
      model.check(engine);
    }
    try (StorageEngine engine = open(database)) {
      model.check(engine);
      assertEquals(List.of(), engine.check().problems());
    }
  }

  /** The feed takes the rows from the log, batch by batch. */
  @Test
  void theChangeFeedTellsAllOfOne() {
    StorageOptions options =
        new StorageOptions(
            folder.resolve("db"),
            true,
            Durability.OFF,
            10,
            8_192,
            null,
            false,
            Clock.systemUTC(),
            OperationOptions.defaults().withJournal(JournalOptions.off().withChanges(true)),
            new HotMemory(BUDGET, Overflow.FREEZE));
    List<Long> removed = new ArrayList<>();
    List<Long> added = new ArrayList<>();
    try (StorageEngine engine = DatabaseFiles.open(options, new NoDerivedIndexes())) {
      Tables.create(engine, TABLE);
      Model model = new Model();
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, new Random(1)));
        transaction.commit();
      }
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.truncate(TABLE);
        transaction.commit();
      }
      engine.checkpoint();
      engine
          .journal()
          .changes(
              TABLE.id(),
              0,
              (index, timestamp, changes) -> {
                changes.removed().forEach(rows -> addIds(rows, removed));
                changes.added().forEach(rows -> addIds(rows, added));
              });
    }
    assertEquals(ROWS, added.size());
    assertEquals(LongStream.range(0, ROWS).boxed().toList(), added.stream().sorted().toList());
    assertEquals(added, removed);
  }

  private static void addIds(ChangedRows rows, List<Long> ids) {
    for (List<Object> row : Tables.lists(rows.rows())) {
      assertEquals(text((Long) row.get(0), 0), row.get(1));
      ids.add((Long) row.get(0));
    }
  }

  @Test
  void aKeyThatIsThereTwiceIsFoundInFilesToo() {
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      Model model = new Model();
      List<Long> ids = ids(0, ROWS, new Random(1));
      Collections.shuffle(ids, new Random(2));
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids);
        for (long id : new long[] {ids.getFirst(), ids.get(ROWS / 2), ids.getLast()}) {
          DatabaseException failure =
              assertThrows(
                  DatabaseException.class,
                  () -> Tables.insert(transaction, TABLE, Tables.row(id, "again")));
          assertEquals(SqlState.UNIQUE_VIOLATION, failure.state());
        }
        transaction.commit();
      }
      model.check(engine);
    }
  }

  @Test
  void whatIsLeftOfFullChunksStaysInFiles() {
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      Model model = new Model();
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, new Random(1)));
        for (long id = 0; id < ROWS; id += 1_000) {
          Tables.delete(transaction, TABLE, id);
          model.rows.remove(id);
        }
        transaction.commit();
      }
      long used = engine.metrics().hotUse().usedBytes();
      assertTrue(used < BUDGET, () -> used + " bytes");
      model.check(engine);
    }
  }

  @Test
  void anIndexOverRowsThatAreNotInSegmentsYetGoesIntoFilesToo() {
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      Model model = new Model();
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, new Random(1)));
        transaction.commit();
      }
      long before = engine.metrics().hotUse().usedBytes();
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(
            new CatalogChange.CreateIndex(
                new IndexDefinition(
                    9, new QualifiedName("main", "i"), TABLE.id(), List.of(1), false, null, null)));
        transaction.commit();
      }
      long taken = engine.metrics().hotUse().usedBytes() - before;
      assertTrue(taken < BUDGET / 4, () -> "the index takes " + taken + " bytes");
      model.check(engine);
    }
  }

  @Test
  void aKeyThatCameWithItsIndexOutlivesTheNextLargeCommit() {
    IndexDefinition index =
        new IndexDefinition(
            9, new QualifiedName("main", "i"), TABLE.id(), List.of(1), false, null, null);
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      Model model = new Model();
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, new Random(1)));
        transaction.commit();
      }
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.CreateIndex(index));
        var unused = Tables.insert(transaction, TABLE, Tables.row(-1L, "wanted"));
        transaction.commit();
      }
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(ROWS, ROWS, new Random(1)));
        transaction.commit();
      }
      try (Transaction transaction = Tables.begin(engine)) {
        long[] found =
            transaction.read(TABLE).lookupAll(index, Tables.keys(DataType.VARCHAR, "wanted"), 0);
        assertEquals(1, found.length);
      }
    }
  }

  @Test
  void aRowThatComesBackKeepsItsKey() {
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      try (Transaction transaction = Tables.begin(engine)) {
        Tables.insert(transaction, TABLE, Tables.row(1L, "a"), Tables.row(2L, "b"));
        int savepoint = transaction.position();
        Tables.update(transaction, TABLE, 1, 0L, "c");
        transaction.rollbackTo(savepoint);
        assertEquals("a", Tables.get(transaction, TABLE, 1).get(1));
        DatabaseException failure =
            assertThrows(
                DatabaseException.class,
                () -> Tables.insert(transaction, TABLE, Tables.row(1L, "d")));
        assertEquals(SqlState.UNIQUE_VIOLATION, failure.state());
      }
    }
  }

  @Test
  void allRowsOfATableAreReplacedAndDeletedAtOnce() throws IOException {
    Path database = folder.resolve("db");
    Model model = new Model();
    try (StorageEngine engine = open(database)) {
      Tables.create(engine, TABLE);
      try (Transaction transaction = Tables.begin(engine)) {
        model.insert(transaction, ids(0, ROWS, new Random(1)));
        transaction.commit();
      }
      for (int version = 1; version < 4; version++) {
        try (Transaction transaction = Tables.begin(engine)) {
          for (long id : model.rows.keySet()) {
            Tables.update(transaction, TABLE, id, id, text(id, version));
            model.rows.put(id, text(id, version));
          }
          transaction.commit();
        }
        model.check(engine);
        if (version == 2) {
          engine.checkpoint();
        }
      }
      assertTrue(
          engine.metrics().hotUse().usedBytes() <= BUDGET, () -> engine.metrics().hotUse() + "");
      try (StorageEngine recovered = open(crashed(database))) {
        model.check(recovered);
      }
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.truncate(TABLE);
        transaction.commit();
      }
      assertEquals(0, Tables.scan(engine, TABLE).size());
    }
  }
}
