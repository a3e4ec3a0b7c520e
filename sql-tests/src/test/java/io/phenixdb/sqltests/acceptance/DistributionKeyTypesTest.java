package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys that are equal but written differently give the same answers with and without shards. */
@Tag("long")
class DistributionKeyTypesTest {
  private static final List<String> QUERIES =
      List.of(
          "SELECT MIN(id), COUNT(*) FROM l GROUP BY k",
          "SELECT MIN(id), COUNT(DISTINCT k) FROM l GROUP BY ROLLUP (k)",
          "SELECT COUNT(DISTINCT k) FROM l",
          "SELECT id, RANK() OVER (PARTITION BY k ORDER BY id) FROM l",
          "SELECT l.id, r.id FROM l FULL JOIN r ON l.k = r.k",
          "SELECT l.id, r.id FROM l JOIN r ON l.k IS NOT DISTINCT FROM r.k",
          "SELECT id FROM l WHERE k NOT IN (SELECT k FROM r WHERE id = 1 OR k IS NULL)",
          "SELECT id FROM l WHERE k NOT IN (SELECT k FROM r WHERE id = 1)",
          "SELECT id FROM l WHERE k = (SELECT k FROM r WHERE id = 2)",
          "SELECT COUNT(*) FROM (SELECT k FROM l INTERSECT SELECT k FROM r WHERE id % 2 = 0) AS s",
          "SELECT id FROM l ORDER BY k FETCH FIRST 1 ROW WITH TIES");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NUMERIC          | NUMERIC        | 1;1.0;1.00;2.50;2.5;0;0.000
          DECIMAL(10, 2)   | DECIMAL(30, 3) | 1;1.0;2.5;3;4
          DOUBLE PRECISION | REAL           | 0;-0;NaN;1.5;Infinity
          SMALLINT         | BIGINT         | 1;-1;0;300
          CHAR(3)          | CHAR(6)        | a;a ;b ;b;c
          CHAR(3)          | VARCHAR        | a;a ;b ;b;c
          CITEXT           | CITEXT         | a;A;Bc;bC;bc
          INTERVAL         | INTERVAL       | 1 day;24 hours;1 mon;30 days;720 hours
          NUMERIC[]        | NUMERIC[]      | {1};{1.0};{2,NULL};{2.00,NULL};{}
          NUMRANGE         | NUMRANGE       | [1,2];[1.0,2.00];(3,4);(3.0,4);empty
          DATE             | TIMESTAMP      | 2026-01-01;2026-01-02;2026-01-03
          """)
  void answersAgree(String left, String right, String values) throws SQLException {
    try (Connection connection =
        DriverManager.getConnection("jdbc:phenix:mem:" + UUID.randomUUID())) {
      Answers.run(
          connection,
          "CREATE TABLE l (id INT, k " + left + ")",
          "CREATE TABLE r (id INT, k " + right + ")");
      List<String> queries = new ArrayList<>(QUERIES);
      List<String> rows = new ArrayList<>(List.of("(0, NULL)"));
      for (String value : values.split(";", -1)) {
        rows.add("(" + rows.size() + ", '" + value + "')");
        queries.add("SELECT id FROM l WHERE k = '" + value + "'");
      }
      Answers.run(
          connection,
          "INSERT INTO l VALUES " + String.join(", ", rows),
          "INSERT INTO r VALUES " + String.join(", ", rows));
      Map<String, List<String>> expected = new HashMap<>();
      for (String query : queries) {
        expected.put(query, sorted(connection, query));
      }
      Answers.run(
          connection,
          "ALTER DATABASE ADD SHARDS 5",
          "ALTER TABLE l SET DISTRIBUTED BY (k)",
          "ALTER TABLE r SET DISTRIBUTED BY (k)");
      for (String query : queries) {
        assertEquals(expected.get(query), sorted(connection, query), query);
      }
    }
  }

  private static List<String> sorted(Connection connection, String query) throws SQLException {
    return Answers.rows(connection, query).stream().sorted().toList();
  }
}
