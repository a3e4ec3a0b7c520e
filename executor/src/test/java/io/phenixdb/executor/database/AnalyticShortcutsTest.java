package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortcuts of analytic queries give the answers of the paths that they replace. */
@Tag("long")
class AnalyticShortcutsTest {
  private static Database database;
  private final Session session = database.connect("test");

  @BeforeAll
  static void open(@TempDir Path folder) {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
    try (Session session = database.connect("test")) {
      run(
          session,
          """
          CREATE TABLE sale AS SELECT CAST(i AS INT) AS id, CAST(i / 100 + 5000 AS INT) AS day_id,
            CAST(NULLIF(i * 7919 % 1103, 7) AS INT) AS buyer, CAST(i % 3 AS INT) AS shop,
            CAST(NULLIF(i % 1000, 3) / 4.0 AS DECIMAL(7, 2)) AS price,
            CASE WHEN i % 9 > 0 THEN i % 64 / 8::DOUBLE END AS weight
          FROM GENERATE_SERIES(1, 60000) AS s (i)\
          """);
      // Some buyers are missing, and others have two rows.
      run(
          session,
          """
          CREATE TABLE buyer AS SELECT CAST(i % 1000 + 1 AS INT) AS id,
            'name ' || NULLIF(i % 700, 5) AS name, 'town ' || i % 350 AS town
          FROM GENERATE_SERIES(1, 1200) AS s (i)\
          """);
      run(
          session,
          """
          CREATE TABLE calendar AS SELECT CAST(i AS INT) AS id, CAST(i / 7 AS INT) AS week_id,
            CAST(i / 100 AS INT) AS season FROM GENERATE_SERIES(1, 20000) AS s (i)\
          """);
      run(session, "CHECKPOINT");
    }
  }

  @AfterAll
  static void close() {
    database.close();
  }

  @AfterEach
  void disconnect() {
    session.close();
  }

  private List<String> sorted(String sql) {
    List<String> all = rows(session, sql).stream().map(Object::toString).sorted().toList();
    assertFalse(all.isEmpty());
    return all;
  }

  private String plan(String sql) {
    return rows(session, "EXPLAIN " + sql).toString();
  }

  private void assertSameWithoutRewrites(String sql) {
    List<String> found = sorted(sql);
    run(session, "SET work_mem = '64kB'");
    assertEquals(found, sorted(sql));
    run(session, "RESET work_mem");
    run(session, "SET enable_rewrites = off");
    assertEquals(sorted(sql), found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          2; COUNT(*), COUNT(price), SUM(price), MIN(price), MAX(weight), SUM(weight), SUM(s.id)
          2; SUM((price * shop - price) * 0.5)
          1; SUM(price / buyer)
          1; SUM(price * b.id)
          1; COUNT(DISTINCT shop)
          1; SUM(price) FILTER (WHERE shop = 1)
          2; AVG(price)
          1; AVG(weight)
          """)
  void anAggregateGoesBelowAJoinOnlyIfTheAnswerStays(int aggregates, String calls) {
    for (String from : List.of("sale s JOIN buyer b", "buyer b JOIN sale s")) {
      String sql =
          "SELECT name, town, "
              + calls
              + " FROM "
              + from
              + " ON s.buyer = b.id GROUP BY name, town";
      assertEquals(aggregates, plan(sql).split("Aggregate ").length - 1, plan(sql));
    }
    assertSameWithoutRewrites(
        "SELECT name, town, shop + b.id % 2, "
            + calls
            + " FROM sale s JOIN buyer b ON s.buyer = b.id AND shop <> b.id GROUP BY 1, 2, 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"64kB", "64MB"})
  void equalDocumentsWithDifferentTextsAreOneGroup(String memory) {
    run(session, "SET work_mem = '" + memory + "'");
    String documents =
        """
        (SELECT shop, CAST('[' || id / 6 || CASE WHEN id % 2 = 0 THEN '.0]' ELSE ']' END AS JSONB) AS doc
          FROM sale WHERE id >= 6 AND id < 60000) AS d\
        """;
    assertEquals(
        List.of("[29997]"),
        sorted(
            "SELECT COUNT(*) FROM (SELECT doc, shop FROM " + documents + " GROUP BY 1, 2) AS g"));
    assertEquals(
        List.of("[9999]"),
        sorted("SELECT COUNT(DISTINCT doc) FROM " + documents + " GROUP BY shop HAVING shop = 1"));
  }

  @Test
  void onlyTheWantedGroupsOfAJoinAreComputed() {
    String sql =
        """
        SELECT w.* FROM (SELECT week_id, SUM(price * 2) AS total FROM sale JOIN calendar c ON c.id = day_id
          GROUP BY week_id) AS w JOIN calendar c ON c.week_id = w.week_id WHERE season = 52\
        """;
    assertTrue(plan(sql).contains("SEMI on: week_id = week_id"), plan(sql));
    assertSameWithoutRewrites(sql);
  }

  @Test
  void aFilterOnACalendarIsAssumedToAskForDaysWithFacts() {
    String plan = plan("SELECT price FROM sale JOIN calendar c ON c.id = day_id WHERE season = 52");
    String estimate = plan.replaceAll("(?s).*?HashJoin.*?rows=([0-9]+).*", "$1");
    assertEquals(10_000, Double.parseDouble(estimate), 3_000, plan);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sale JOIN c ON day_id%s = c.id",
        "sale LEFT JOIN c ON day_id%s = c.id",
        "sale JOIN (SELECT CAST(id AS BIGINT) - MOD(id, 2) * 9000000000 AS id FROM c) AS d ON day_id%s = d.id",
        "sale RIGHT JOIN c ON day_id%s = c.id",
        "sale FULL JOIN c ON day_id%s = c.id",
        "sale JOIN c ON buyer%s IS NOT DISTINCT FROM NULLIF(c.id - 5200, 9)",
        "sale WHERE day_id%s IN (SELECT id FROM c)",
        "sale WHERE NOT EXISTS (SELECT 1 FROM c WHERE c.id = day_id%s)",
        "sale LEFT JOIN buyer b ON b.id = buyer JOIN c ON day_id%s = c.id",
        "(SELECT * FROM sale LIMIT 21000) AS s JOIN c ON day_id%s = c.id",
        "(SELECT * FROM sale UNION ALL SELECT * FROM sale) AS s JOIN c ON day_id%s = c.id",
      })
  void theRangeOfTheKeysOfAJoinLosesNoRows(String from) {
    String sql =
        "WITH c AS (SELECT id FROM calendar WHERE season = 52) SELECT COUNT(*), SUM(price) FROM "
            + from;
    assertEquals(rows(session, sql.formatted(" + 0")), rows(session, sql.formatted("")));
  }

  @Test
  void aJoinSkipsTheBlocksOutsideTheRangeOfItsKeys() {
    String plan =
        plan(
            "ANALYZE SELECT SUM(price) FROM sale JOIN calendar c ON c.id = day_id WHERE season = 52");
    String rows = plan.replaceAll("(?s).*SegmentScan sale.*?actual rows=([0-9]+).*", "$1");
    assertTrue(Integer.parseInt(rows) < 20_000, plan);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNT(price)",
        "SUM(price)",
        "AVG(price)",
        "MAX(price)",
        "MIN(weight)",
        "SUM(weight)",
        "MIN('x' || price)",
        "MAX(CAST(price AS DECIMAL(30, 4)))",
        "SUM(CAST(price AS DECIMAL(28, 2)) * 100000000000000000)",
        "SUM(price) FILTER (WHERE shop = 1)"
      })
  void runningAggregatesEqualThoseOfBoundedFrames(String call) {
    String sql =
        "SELECT id, "
            + call
            + " OVER (PARTITION BY buyer ORDER BY day_id / 50 GROUPS %s PRECEDING) FROM sale WHERE id %% 7 = 0";
    assertEquals(sorted(sql.formatted("99")), sorted(sql.formatted("UNBOUNDED")));
  }

  @Test
  void windowsInPiecesEqualThoseOfAnExternalSort() {
    String sql =
        """
        SELECT id, LAG(price) OVER w, RANK() OVER w, SUM(price) OVER w, COUNT(*) OVER (PARTITION BY shop)
        FROM sale WINDOW w AS (PARTITION BY buyer ORDER BY shop DESC, id) ORDER BY id\
        """;
    List<List<Object>> inMemory = rows(session, sql);
    run(session, "SET work_mem = '256kB'");
    assertEquals(rows(session, sql), inMemory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"YEAR", "QUARTER", "MONTH", "DAY", "DOW", "ISODOW", "HOUR", "MINUTE", "SECOND"})
  void aConstantFieldIsExtractedAsAVaryingOneIs(String field) {
    run(session, "SET TIME ZONE 'Asia/Kathmandu'");
    String sql =
        """
        SELECT DATE_PART(%1$s, t) * 1e0, DATE_PART(%1$s, CAST(t AS DATE)) * 1e0,
          DATE_PART(%1$s, CAST(t AS TIMESTAMP WITH TIME ZONE)) * 1e0
        FROM (SELECT id, TIMESTAMP '1970-01-01 00:00:00' + (buyer - 600) * INTERVAL '987654321' SECOND(9) / 11 AS t
          FROM sale WHERE id < 2000) AS moments\
        """;
    String varying = "CASE WHEN id > 0 THEN '" + field + "' END";
    assertEquals(
        rows(session, sql.formatted(varying)), rows(session, sql.formatted("'" + field + "'")));
  }

  @Test
  void splitPartAgreesWithSplittingAString() {
    Random random = new Random(1);
    String[] pieces = {"a", "aa", "é", ",", "😀"};
    for (int i = 0; i < 500; i++) {
      String text =
          random
              .ints(random.nextInt(7), 0, 5)
              .mapToObj(piece -> pieces[piece])
              .collect(Collectors.joining());
      String delimiter = pieces[random.nextInt(5)];
      long field = random.nextBoolean() ? random.nextInt(1, 5) : -random.nextInt(1, 5);
      String[] parts = text.split(delimiter, -1);
      int index = (int) (field > 0 ? field - 1 : parts.length + field);
      assertEquals(
          index >= 0 && index < parts.length ? parts[index] : "",
          Sessions.value(session, "SELECT SPLIT_PART(?, ?, ?)", text, delimiter, field));
    }
  }

  @Test
  void quotientsOfDecimalsAreRoundedAsBigDecimalRoundsThem() {
    Random random = new Random(2);
    for (int i = 0; i < 2_000; i++) {
      BigDecimal a = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), 2);
      BigDecimal b =
          BigDecimal.valueOf(
              i % 4 == 0 ? -1L << random.nextInt(64) : random.nextLong() >> random.nextInt(64) | 1,
              1);
      BigDecimal found =
          (BigDecimal)
              Sessions.value(
                  session, "SELECT CAST(? AS DECIMAL(22, 2)) / CAST(? AS DECIMAL(22, 1))", a, b);
      assertEquals(a.divide(b, found.scale(), RoundingMode.HALF_UP), found, a + " / " + b);
    }
  }

  @ParameterizedTest
  @CsvSource({"JOIN, 2", "LEFT JOIN, 2", "RIGHT JOIN, 1", "FULL JOIN, 1"})
  void aFilterOnAJoinKeyReachesAGroupedQueryWhoseRowsNeedAPartner(String join, int filters) {
    for (String filter : List.of("= 2", "> 0", "IN (0, 2)")) {
      String sql =
          "SELECT * FROM (SELECT shop, buyer, COUNT(*) FROM sale WHERE shop "
              + filter
              + " GROUP BY 1, 2) AS a "
              + join
              + " (SELECT shop, buyer, SUM(price) FROM sale GROUP BY 1, 2) AS b USING (shop, buyer)";
      assertEquals(filters, plan(sql).split("filter: ").length - 1, plan(sql));
      run(session, "SET enable_rewrites = off");
      List<String> expected = sorted(sql);
      run(session, "RESET enable_rewrites");
      assertEquals(expected, sorted(sql));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"JOIN", "LEFT JOIN"})
  void textsThatAJoinSharesAreGroupedAndStoredAsCopiesAre(String join) {
    String from = " FROM sale s " + join + " buyer b ON b.id = s.buyer";
    String sql =
        "SELECT name, shop, town, AVG(price), MIN(UPPER(name))" + from + " GROUP BY 1, 2, 3";
    List<String> shared = sorted(sql);
    run(session, "CREATE TABLE joined AS SELECT name, shop, town, price" + from + " ORDER BY s.id");
    run(session, "CHECKPOINT");
    assertEquals(shared, sorted(sql.replace(from, " FROM joined")));
    run(session, "DROP TABLE joined");
    run(session, "SET max_parallel_workers = 1");
    assertEquals(sorted(sql), shared);
  }

  @Test
  void decimalsAreWidenedExactly() {
    Random random = new Random(3);
    for (int i = 0; i < 300; i++) {
      BigDecimal value =
          BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), 2)
              .multiply(BigDecimal.valueOf(i % 3 + 1));
      assertEquals(
          value.setScale(18),
          Sessions.value(
              session, "SELECT CAST(CAST(? AS DECIMAL(20, 2)) AS DECIMAL(38, 18))", value));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"(s.id + b.id) / 2, town", "(s.id + b.id) % 5, town || shop"})
  void manyGroupsAreThoseOfOneThreadWhetherOrNotTheEstimateHolds(String keys) {
    String sql =
        "SELECT "
            + keys
            + ", COUNT(*), AVG(price) FROM sale s JOIN buyer b ON b.id % 100 = s.buyer % 100 GROUP BY 1, 2";
    String digest = "SELECT COUNT(*), SUM(c * c), SUM(a) FROM (" + sql + ") AS g (x, y, c, a)";
    List<List<Object>> parallel = rows(session, digest);
    List<List<Object>> first = rows(session, sql + " LIMIT 5000");
    run(session, "SET max_parallel_workers = 1");
    assertEquals(rows(session, digest), parallel);
    assertEquals(rows(session, sql + " LIMIT 5000"), first);
  }

  @Test
  void aCastToAShortDecimalChecksItsPrecision() {
    assertEquals(
        new BigDecimal("1800030000.000"),
        Sessions.value(session, "SELECT SUM(CAST(id AS DECIMAL(8, 3))) FROM sale"));
    Sessions.assertState(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        () -> rows(session, "SELECT SUM(CAST(id AS DECIMAL(7, 3))) FROM sale WHERE id <= 10000"));
  }
}
