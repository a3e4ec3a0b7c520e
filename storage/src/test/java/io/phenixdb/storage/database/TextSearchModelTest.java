package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.search.DerivedIndexes;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Under random inserts, updates, deletes, rollbacks and crashes each search finds what a look at
 * every visible row finds, and these rows are the ones that were committed.
 */
@Tag("long")
class TextSearchModelTest {
  private static final TableDefinition TURN =
      Tables.table(1, "turn")
          .with("id!", DataType.INTEGER)
          .with("title", DataType.VARCHAR)
          .with("text", DataType.VARCHAR)
          .key(0)
          .define();
  private static final TextIndexDefinition INDEX =
      new TextIndexDefinition(
          5, new QualifiedName("main", "turn_words"), 1, List.of(1, 2), "english", null, null);
  private static final String[] WORDS = {
    "cat", "cats", "dog", "the", "bird", "running", "run", "category", "wi-fi", "köln", "x"
  };

  private static final List<QueryMode> MODES =
      List.of(
          QueryMode.NATURAL,
          QueryMode.NATURAL,
          QueryMode.BOOLEAN,
          QueryMode.PLAIN,
          QueryMode.PHRASE);
  private static final Set<String> WRITING = Set.of("create", "rename", "delete", "syncFolder");

  @TempDir Path folder;
  private Random random = new Random();
  private int nextId;

  private int crashes;

  /** Calls to the disk after which the process is taken to die; none when it is negative. */
  private int callsToLive = -1;

  private Path database() {
    return folder.resolve("db" + crashes);
  }

  private StorageEngine open() {
    Disk local = new LocalDisk();
    Thread test = Thread.currentThread();
    InvocationHandler watch =
        (proxy, method, arguments) -> {
          boolean writes = WRITING.contains(method.getName());
          if (writes && Thread.currentThread().equals(test) && callsToLive-- == 0) {
            keepWhatACrashLeaves();
          }
          try {
            return method.invoke(local, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return DatabaseFiles.open(
        new StorageOptions(
            database(), true, Durability.ON, 10, 1024, null, false, Clock.systemUTC()),
        new DerivedIndexes(),
        (Disk)
            Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, watch));
  }

  /** The files as they are now are those of the next opening. */
  private void keepWhatACrashLeaves() throws IOException {
    Path from = database();
    crashes++;
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, database().resolve(from.relativize(file).toString()));
      }
    }
  }

  /** Dies with a transaction open: somewhere within a checkpoint, after it, or without one. */
  private void crash(StorageEngine engine) throws IOException {
    int before = crashes;
    try (Transaction lost = Tables.begin(engine)) {
      change(lost);
      if (random.nextBoolean()) {
        callsToLive = random.nextInt(16);
        engine.checkpoint();
        callsToLive = -1;
      }
      if (crashes == before) {
        keepWhatACrashLeaves();
      }
    }
  }

  private @Nullable String text() {
    if (random.nextInt(8) == 0) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    for (int words = random.nextInt(12); words > 0; words--) {
      text.append(WORDS[random.nextInt(WORDS.length)]).append(' ');
    }
    return text.toString();
  }

  private void change(Transaction transaction) {
    List<Object[]> rows = new ArrayList<>();
    for (int count = random.nextInt(30); count > 0; count--) {
      rows.add(Tables.row(nextId++, text(), text()));
    }
    long[] gone =
        visible(transaction).keySet().stream()
            .filter(rowId -> random.nextInt(6) == 0)
            .mapToLong(Long::longValue)
            .toArray();
    transaction.delete(TURN, gone, gone.length);
    for (long rowId : visible(transaction).keySet()) {
      if (random.nextInt(8) == 0) {
        Object[][] changed = {Tables.row(nextId++, text(), text())};
        transaction.update(TURN, new long[] {rowId}, Tables.rows(TURN, changed));
      }
    }
    if (!rows.isEmpty()) {
      transaction.insert(TURN, Tables.rows(TURN, rows.toArray(Object[][]::new)));
    }
  }

  private static List<String> texts(Transaction transaction) {
    return visible(transaction).values().stream().map(Arrays::toString).sorted().toList();
  }

  /** The texts of each row that a transaction sees. */
  private static TreeMap<Long, @Nullable String[]> visible(Transaction transaction) {
    TreeMap<Long, @Nullable String[]> rows = new TreeMap<>();
    int[] columns = {1, 2, ScanRequest.ROW_ID};
    try (BatchCursor cursor =
        transaction.read(TURN).scan(ScanRequest.of(columns), new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int row = 0; row < batch.size(); row++) {
          rows.put(
              ((LongColumn) batch.column(2)).get(row),
              new String[] {
                (String) Tables.value(batch.column(0), row),
                (String) Tables.value(batch.column(1), row)
              });
        }
      }
    }
    return rows;
  }

  private record Hit(long rowId, double score) {}

  private static List<Hit> hits(TextMatches matches) {
    List<Hit> hits = new ArrayList<>();
    for (int i = 0; i < matches.count(); i++) {
      hits.add(new Hit(matches.rowIds()[i], matches.scores()[i]));
    }
    return hits;
  }

  private void compare(Transaction transaction) {
    TextReader index = transaction.read(INDEX);
    TreeMap<Long, @Nullable String[]> rows = visible(transaction);
    for (int i = 0; i < 3; i++) {
      QueryMode mode = MODES.get(random.nextInt(MODES.size()));
      String words = WORDS[random.nextInt(WORDS.length)] + " " + WORDS[random.nextInt(7)];
      TextReader.Prepared query =
          index.prepare(new QueryText(mode, words, i == 1, i == 2 ? "cat, bird; dog, wi-fi" : ""));
      List<Hit> expected = new ArrayList<>();
      RowIdSet odd = new RowIdSet();
      rows.forEach((rowId, texts) -> {
        if (query.scorer().matches(texts)) {
          expected.add(new Hit(rowId, query.scorer().score(texts)));
        }
        if ((rowId & 1) == 1) {
          odd.add(rowId);
        }
      });
      Comparator<Hit> order =
          Comparator.comparingDouble((Hit hit) -> -hit.score()).thenComparing(Hit::rowId);
      expected.sort(order);
      assertEquals(
          expected.subList(0, Math.min(5, expected.size())),
          hits(index.best(query, 5, null)),
          words);
      assertEquals(
          expected.stream().filter(hit -> odd.accepts(hit.rowId())).limit(5).toList(),
          hits(index.best(query, 5, odd)),
          words);
      assertEquals(expected, hits(index.all(query)).stream().sorted(order).toList(), words);
    }
  }

  private static void check(StorageEngine engine) {
    CheckReport report = engine.check();
    assertEquals(List.of(), report.problems());
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void searchesFindWhatALookAtEachVisibleRowFinds(long seed) throws IOException {
    random = new Random(seed);
    StorageEngine engine = open();
    Tables.create(engine, TURN);
    try (Transaction transaction = Tables.begin(engine)) {
      change(transaction);
      transaction.change(new CatalogChange.CreateTextIndex(INDEX));
      compare(transaction);
      transaction.commit();
    }
    Transaction old = Tables.begin(engine);
    List<String> committed = texts(old);
    for (int round = 0; round < 40; round++) {
      try (Transaction transaction = Tables.begin(engine)) {
        change(transaction);
        if (random.nextInt(4) == 0) {
          int savepoint = transaction.position();
          change(transaction);
          transaction.rollbackTo(savepoint);
        }
        compare(transaction);
        if (random.nextInt(4) > 0) {
          committed = texts(transaction);
          transaction.commit();
        }
      }
      compare(old);
      if (random.nextInt(5) == 0) {
        old.close();
        old = Tables.begin(engine);
      }
      if (random.nextInt(8) == 0) {
        engine.checkpoint();
      }
      if (round % 5 == 4) {
        check(engine);
        old.close();
        if (round % 20 != 4) {
          crash(engine);
        }
        engine.close();
        engine = open();
        old = Tables.begin(engine);
        assertEquals(committed, texts(old));
        compare(old);
      }
    }
    old.close();
    check(engine);
    assertTrue(nextId > 300);
    assertEquals(6, crashes);
    engine.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void searchesFindWhatALookAtEachVisibleRowFindsWithMoreSeeds(long seed) throws IOException {
    searchesFindWhatALookAtEachVisibleRowFinds(seed);
  }
}
