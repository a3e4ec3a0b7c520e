package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Aggregates that are computed from partial results, or by selection, equal those that look at each
 * row.
 */
@Tag("long")
final class PartialAggregatesTest {
  private static final List<String> AGGREGATES =
      List.of(
          "COUNT(*)",
          "COUNT(n)",
          "SUM(n)",
          "AVG(n)",
          "SUM(huge)",
          "AVG(f)",
          "MIN(n)",
          "MAX(f)",
          "BIT_XOR(huge)",
          "VAR_POP(f)",
          "SUM(f) FILTER (WHERE n > 9)");

  private static Database database;
  private static Session session;

  @BeforeAll
  static void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(
        session,
        """
        CREATE TABLE t AS SELECT i, i % 3 AS a, NULLIF('b' || i * i % 7, 'b4') AS b, i * 37 % 500 AS o,
          CASE WHEN i % 11 > 0 AND i NOT BETWEEN 100 AND 250 THEN CAST(i * i % 97 / 4.0 AS DECIMAL(9, 2)) END AS n,
          CAST(NULLIF(i * 31 % 101, 7) AS DOUBLE) / 4 - 9 AS f,
          9223372036854775807 - i AS huge
        FROM GENERATE_SERIES(1, 700) AS g (i)
        """);
  }

  @AfterAll
  static void close() {
    database.close();
  }

  /** A select list with a suffix, such as a window, behind each aggregate. */
  private static String aggregates(String suffix) {
    return AGGREGATES.stream().map(call -> call + suffix).collect(Collectors.joining(", "));
  }

  /** Floating-point results may differ in their last digits with the order of the additions. */
  private static void assertSameRows(String expectedQuery, String query) {
    List<List<Object>> expected = rows(session, expectedQuery);
    List<List<Object>> found = rows(session, query);
    assertEquals(expected.size(), found.size());
    for (int row = 0; row < expected.size(); row++) {
      for (int column = 0; column < expected.get(row).size(); column++) {
        Object value = found.get(row).get(column);
        if (expected.get(row).get(column) instanceof Double number && value != null) {
          assertEquals(number, (Double) value, 1e-10, found.get(row).toString());
        } else {
          assertEquals(expected.get(row).get(column), value, found.get(row).toString());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PARTITION BY a ORDER BY i ROWS BETWEEN 40 PRECEDING AND 1 PRECEDING",
        "ORDER BY i ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING",
        "PARTITION BY b ORDER BY o, i ROWS BETWEEN 17 FOLLOWING AND 81 FOLLOWING"
      })
  void wideFramesEqualTheirRowsAggregatedOneByOne(String window) {
    // The frames lack the current row, so excluding it changes nothing but the algorithm.
    String query = "SELECT " + aggregates(" OVER w") + " FROM t WINDOW w AS (%s) ORDER BY i";
    assertSameRows(query.formatted(window + " EXCLUDE CURRENT ROW"), query.formatted(window));
  }

  /** Aggregating each frame by itself would take 4.5 * 10^10 steps, and so never end. */
  @Test
  void theTimeOfAFrameDoesNotGrowWithItsWidth() {
    assertEquals(
        299_998L,
        value(
            session,
            "SELECT COUNT(*) FROM (SELECT i, MIN(i) OVER (ORDER BY i ROWS BETWEEN 2 FOLLOWING AND"
                + " UNBOUNDED FOLLOWING) AS m FROM GENERATE_SERIES(1, 300000) AS g (i)) WHERE m = i + 2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CUBE (a, b, o)",
        "ROLLUP (b, a)",
        "GROUPING SETS ((a, b), (b, a), ())",
        "GROUPING SETS (a, b)"
      })
  void coarserSetsEqualThoseOfTheRows(String sets) {
    for (String where : List.of("TRUE", "i < 0")) {
      // MAX of a text has no partial results, so each set reads the rows in the first query.
      String query = "SELECT GROUPING(a, b), a, b, %s, %s FROM t WHERE %s GROUP BY %s";
      assertSameRows(
          query.formatted("MAX(b) IS NOT NULL", aggregates(""), where, sets),
          query.formatted("COUNT(b) > 0", aggregates(""), where, sets));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n", "n DESC", "f", "f DESC", "a", "huge", "b DESC"})
  void percentilesAreThoseOfTheSortedValues(String key) {
    String column = key.split(" ", -1)[0];
    for (String fraction : List.of("0", "0.25", "0.5", "0.875", "1")) {
      String sorted =
          """
          SELECT g, %1$s FROM (SELECT i %% 2 AS g, %1$s, COUNT(*) OVER (PARTITION BY i %% 2) AS size,
            ROW_NUMBER() OVER (PARTITION BY i %% 2 ORDER BY %2$s) AS place FROM t WHERE %1$s IS NOT NULL)
          WHERE place = GREATEST(1, CEIL(size * %3$s)) ORDER BY g
          """;
      String selected =
          "SELECT i %% 2, PERCENTILE_DISC(%s) WITHIN GROUP (ORDER BY %s) FROM t GROUP BY 1 ORDER BY 1";
      assertEquals(
          rows(session, sorted.formatted(column, key, fraction)),
          rows(session, selected.formatted(fraction, key)),
          fraction);
    }
  }

  @Test
  void continuousPercentilesInterpolateBetweenNeighbours() {
    assertEquals(
        List.of(List.of(175.75, 525.25, 350.5)),
        rows(
            session,
            "SELECT PERCENTILE_CONT(0.25) WITHIN GROUP (ORDER BY k), PERCENTILE_CONT(0.25) WITHIN GROUP"
                + " (ORDER BY k DESC), MEDIAN(k) FROM (SELECT CAST(i * 11 % 701 AS DOUBLE) AS k FROM t)"));
  }
}
