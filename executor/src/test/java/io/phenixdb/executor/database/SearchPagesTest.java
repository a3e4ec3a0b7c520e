package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Twenty pages of a search, by OFFSET and by the last distance and key, equal one search with that
 * limit. The vectors are hard and the accuracy is low, so nearly every search misses rows.
 */
@Tag("long")
class SearchPagesTest {
  private static final int SEARCHES = 40 * Integer.getInteger("phenix.test.scale", 1);
  private static final int PAGES = 20;
  private static final int ROWS = 12_000;
  private static final int DIMENSION = 128;

  /** Each has a number from 0 to 9 in the place of the sign. */
  private static final List<String> SOURCES =
      List.of(
          "chunk c WHERE TRUE",
          "chunk c WHERE c.bucket <> #",
          "chunk c WHERE c.id % 3 = # % 3",
          "chunk c WHERE c.bucket IN (#, 1, 2, 3)",
          "chunk c WHERE c.bucket = #",
          "chunk c WHERE c.bucket = # AND c.id % 3 > 0",
          "chunk c WHERE (c.meta->>'k')::int <= # AND c.id % 7 > 0",
          "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket <> #",
          "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket = #",
          "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket % 3 = # % 3 AND c.id % 5 > 0",
          "chunk c WHERE c.doc IN (SELECT id FROM doc WHERE bucket <= #)");

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");
  private final Random random = new Random(Long.getLong("phenix.test.seed", 7731));

  @AfterEach
  void close() {
    database.close();
  }

  /** Every vector is stored twice, and updates have given some rows new ids. */
  private void load(String index) {
    run(session, "CREATE TABLE doc (id INT PRIMARY KEY, bucket INT)");
    run(session, "INSERT INTO doc SELECT n, n % 10 FROM generate_series(0, 2999) AS g (n)");
    run(
        session,
        "CREATE TABLE chunk (id INT PRIMARY KEY, doc INT, bucket INT, meta JSONB, body VARCHAR, e VECTOR("
            + DIMENSION
            + "))");
    List<String> vectors = Stream.generate(this::vector).limit(ROWS / 2).toList();
    session
        .prepare("INSERT INTO chunk (id, e) VALUES (?, CAST(CAST(? AS VARCHAR) AS VECTOR))")
        .executeBatch(
            IntStream.range(0, ROWS)
                .mapToObj(id -> List.of(id, vectors.get(id % vectors.size())))
                .toList());
    run(
        session,
        "UPDATE chunk SET doc = id / 4, bucket = id % 97 % 10, meta = jsonb_build_object('k', id % 89 % 10), body = 'a' || id % 7 || repeat(' pad', id % 31)");
    run(session, "CREATE INDEX ON chunk (bucket)");
    run(session, "CREATE INDEX ON chunk (doc)");
    run(session, "CREATE FULLTEXT INDEX ON chunk (body)");
    run(session, "CREATE VECTOR INDEX ON chunk (e) " + index);
    run(session, "UPDATE chunk SET doc = doc WHERE id % 17 = 0");
    run(session, "ANALYZE");
    while (!"ready".equals(value(session, "SELECT state FROM sys.vector_indexes"))
        && !Thread.currentThread().isInterrupted()) {
      Thread.yield();
    }
  }

  private String vector() {
    return random
        .ints(DIMENSION, -99, 100)
        .mapToObj(Integer::toString)
        .collect(Collectors.joining(",", "[", "]"));
  }

  @ParameterizedTest
  @CsvSource({"DISTANCE EUCLIDEAN, <->", "USING HNSW DISTANCE MANHATTAN, <+>"})
  void pagesEqualOneSearch(String index, String operator) {
    load(index + " WITH TARGET ACCURACY 80");
    int approximate = 0;
    for (int search = 0; search < SEARCHES; search++) {
      String source = SOURCES.get(search % SOURCES.size()).replace("#", "" + random.nextInt(1, 10));
      String distance = "(c.e " + operator + " '" + vector() + "')";
      String select = "SELECT " + distance + ", c.id FROM " + source;
      boolean byKey = random.nextBoolean();
      String order = byKey || random.nextBoolean() ? " ORDER BY 1, 2" : " ORDER BY 1";
      int size = random.nextInt(3, 14);
      String whole = select + order + " LIMIT " + PAGES * size;
      List<List<Object>> before = random.nextBoolean() ? rows(session, whole) : null;
      List<List<Object>> pages =
          byKey ? byKey(select, distance, size) : byOffset(select + order, size);
      assertEquals(PAGES * size, new HashSet<>(pages).size(), whole);
      assertEquals(
          pages.stream().sorted(Comparator.comparing(row -> (Double) row.getFirst())).toList(),
          pages,
          whole);
      assertEquals(before == null ? rows(session, whole) : before, pages, whole);
      approximate +=
          pages.equals(
                  rows(
                      session,
                      select + " ORDER BY 1, 2 FETCH EXACT FIRST " + PAGES * size + " ROWS ONLY"))
              ? 0
              : 1;
    }
    assertTrue(approximate > SEARCHES / 3, approximate + " searches differ from the exact one");
  }

  private List<List<Object>> byOffset(String query, int size) {
    return IntStream.range(0, PAGES)
        .boxed()
        .flatMap(
            page -> rows(session, query + " LIMIT " + size + " OFFSET " + page * size).stream())
        .toList();
  }

  private List<List<Object>> byKey(String select, String distance, int size) {
    String order = " ORDER BY 1, 2 LIMIT " + size;
    String after =
        random.nextBoolean()
            ? " AND (%1$s, c.id) > (%2$s, %3$s)"
            : " AND (%1$s > %2$s OR %1$s = %2$s AND c.id > %3$s)";
    List<List<Object>> all = new ArrayList<>(rows(session, select + order));
    for (int page = 1; page < PAGES; page++) {
      List<Object> last = all.getLast();
      all.addAll(
          rows(
              session,
              select + after.formatted(distance, last.get(0) + "e0", last.get(1)) + order));
    }
    return all;
  }

  @Test
  void aLimitBeyondTheRowsReturnsAllOfThem() {
    load("DISTANCE EUCLIDEAN WITH TARGET ACCURACY 80");
    for (String source :
        List.of(
            "chunk c WHERE c.id % 3 > 0",
            "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket = 1 AND c.id % 3 > 0")) {
      for (int search = 0; search < 5; search++) {
        Number count = (Number) value(session, "SELECT count(*) FROM " + source);
        String query =
            "SELECT c.id FROM "
                + source
                + " ORDER BY c.e <-> '"
                + vector()
                + "' LIMIT "
                + (count.intValue() + 1);
        assertEquals(count.intValue(), new HashSet<>(rows(session, query)).size(), query);
      }
    }
  }

  @Test
  void pagesOfAHybridRankContinueBeyondItsCandidates() {
    load("DISTANCE EUCLIDEAN WITH TARGET ACCURACY 80");
    List<String> sources =
        List.of(
            "chunk c",
            "chunk c WHERE c.bucket < 7",
            "(SELECT * FROM chunk) c",
            "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket > 0");
    for (int search = 0; search < SEARCHES / 5; search++) {
      String query =
          "SELECT c.id, HYBRID_RANK(MATCH (c.body) AGAINST ('a%d'), c.e <-> '%s'%s) AS score FROM %s ORDER BY score DESC%s"
              .formatted(
                  random.nextInt(7),
                  vector(),
                  random.nextBoolean() ? ", WEIGHTS => ARRAY[0.9, 0.1]" : "",
                  sources.get(search % sources.size()),
                  random.nextBoolean() ? ", c.id" : "");
      List<List<Object>> pages = byOffset(query, 15);
      assertEquals(PAGES * 15, pages.stream().map(List::getFirst).distinct().count(), query);
      assertEquals(rows(session, query + " LIMIT " + PAGES * 15), pages, query);
    }
  }
}
