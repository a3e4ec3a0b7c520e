package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Range joins and joins on a disjunction find what comparing all pairs finds. */
@Tag("long")
final class JoinSearchTest {
  private static final List<String> QUERIES =
      List.of(
          "SELECT l.id, r.id FROM l JOIN r ON %s ORDER BY 1, 2",
          "SELECT l.id, r.id FROM l LEFT JOIN r ON %s ORDER BY 1, 2",
          "SELECT l.id, r.id FROM l FULL JOIN r ON %s ORDER BY 1, 2",
          "SELECT id FROM l WHERE EXISTS (SELECT 1 FROM r WHERE %s) ORDER BY 1",
          "SELECT id FROM r WHERE NOT EXISTS (SELECT 1 FROM l WHERE %s) ORDER BY 1");

  private static Database database;
  private static Session session;

  @BeforeAll
  static void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    Random random = new Random(5);
    fill("l", 150, random);
    fill("r", 110, random);
  }

  @AfterAll
  static void close() {
    database.close();
  }

  private static void fill(String table, int rows, Random random) {
    run(
        session,
        "CREATE TABLE "
            + table
            + " (id INT, a INT, b BIGINT, d DOUBLE, n DECIMAL(9, 2), s VARCHAR, c CHAR(4), day DATE)");
    List<String> doubles = List.of("NaN", "-0", "0", "-Infinity", "Infinity", "-3.5", "2", "40");
    for (int id = 0; id < rows; id++) {
      Integer a = number(random, 100);
      run(
          session,
          "INSERT INTO "
              + table
              + " VALUES (?, ?, ?, CAST(? AS DOUBLE), CAST(? AS INT) / 4.0, ?, ?, DATE '2026-01-01' + CAST(? AS INT))",
          id,
          a,
          a == null || random.nextInt(9) == 0
              ? number(random, 300)
              : (Integer) (a + random.nextInt(9)),
          doubles.get(random.nextInt(doubles.size())),
          number(random, 400),
          "s" + random.nextInt(60),
          "s" + random.nextInt(60),
          number(random, 100));
    }
  }

  private static Integer number(Random random, int bound) {
    return random.nextInt(12) == 0 ? null : (Integer) (random.nextInt(bound) - 10);
  }

  private static boolean isSearched(String query) {
    return rows(session, "EXPLAIN " + query).toString().contains(" search: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "l.a >= r.a AND l.a < r.b",
        "r.a BETWEEN l.a - 1 AND l.a + 2 AND l.s <> r.s",
        "l.a <= r.b AND r.a < l.b",
        "l.d >= r.d AND l.d <= r.d + 2",
        "l.n > r.a AND l.n <= r.n",
        "l.day BETWEEN r.day AND r.day + 3",
        "l.a = r.a OR l.b = r.b",
        "l.a = r.b OR (r.s = l.s AND l.n > r.n) OR l.day = r.day",
        "(l.c = r.s OR l.d = r.d) AND l.a < r.a",
        "l.a = r.a OR l.a = r.b"
      })
  void theSearchFindsEveryPartnerOnce(String condition) {
    String allPairs = "CASE WHEN " + condition + " THEN l.id + r.id ELSE -1 END >= 0";
    assertTrue(isSearched(QUERIES.getFirst().formatted(condition)));
    assertFalse(isSearched(QUERIES.getFirst().formatted(allPairs)));
    for (String query : QUERIES) {
      assertEquals(
          rows(session, query.formatted(allPairs)),
          rows(session, query.formatted(condition)),
          query);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"l", "r"})
  void aBoundMayFailForRowsThatTheConditionExcludes(String side) {
    String query =
        "SELECT l.id, r.id FROM l FULL JOIN r ON X.id <> 0 AND l.a >= r.a AND %s ORDER BY 1, 2"
            .replace("X", side);
    String bound = side.equals("l") ? "1000 / %s <= r.b" : "l.a <= 1000 / %s";
    String failing = query.formatted(bound.formatted(side + ".id"));
    assertTrue(isSearched(failing));
    assertEquals(
        rows(session, query.formatted(bound.formatted("NULLIF(" + side + ".id, 0)"))),
        rows(session, failing));
  }

  @Test
  void aVolatileBoundIsComputedForEachPair() {
    assertFalse(isSearched("SELECT 1 FROM l JOIN r ON l.d >= r.d AND l.d < r.d + RANDOM()"));
  }

  /** Comparing all pairs would take 9 * 10^10 steps for each join, and so never end. */
  @Test
  void largeTablesAreNotMultiplied() {
    run(session, "CREATE TABLE s AS SELECT i FROM GENERATE_SERIES(1, 300000) AS g (i)");
    String count = "SELECT COUNT(*) FROM s AS x JOIN s AS y ON ";
    assertEquals(599_999L, value(session, count + "x.i >= y.i AND x.i < y.i + 2"));
    assertEquals(450_000L, value(session, count + "x.i = y.i OR x.i = 2 * y.i"));
    // One range that holds all others.
    assertEquals(
        599_999L,
        value(session, count + "x.i BETWEEN y.i AND CASE y.i WHEN 1 THEN 300000 ELSE y.i END"));
  }
}
