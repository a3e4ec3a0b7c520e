package io.phenixdb.benchmarks.interchange;

import static io.phenixdb.benchmarks.interchange.ParquetInterchangeTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filtered scans of a Parquet file with many row groups give the answers of DuckDB. */
@Tag("long")
class ParquetScanTest {
  private static final int ROWS = 40_000;
  private static final int GROUP_ROWS = 4096;
  private static final List<String> OPERATORS = List.of("=", "<", "<=", ">", ">=", "<>");

  /** The value of each column in row {@code i}. Most of them ascend, so that groups differ. */
  private static final Map<String, String> COLUMNS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("small", "CAST(i // 7 - 3000 AS SMALLINT)"),
              Map.entry("gaps", "CASE WHEN i % 5 > 0 AND i // 9000 <> 1 THEN CAST(i AS INT) END"),
              Map.entry("natural32", "CAST(i * 100000 AS UINTEGER)"),
              Map.entry("price", "CAST((i - 20000) / 4 AS DECIMAL(12, 2))"),
              Map.entry("wide", "CAST(i - 20000 AS DECIMAL(30, 2))"),
              Map.entry(
                  "due",
                  "CASE WHEN i % 9999 = 0 THEN DATE 'infinity' ELSE DATE '1950-01-01' + CAST(i AS INT) END"),
              Map.entry("made", "TIMESTAMP '1969-12-20' + to_minutes(i)"),
              Map.entry("millis", "CAST(TIMESTAMP '1969-12-20' + to_minutes(i) AS TIMESTAMP_MS)"),
              Map.entry("nanos", "CAST(TIMESTAMP '1969-12-20' + to_minutes(i) AS TIMESTAMP_NS)"),
              Map.entry("clock", "TIME '00:00' + to_seconds(2 * i)"),
              Map.entry("city", "['Aarau', 'Zug', 'Émile', NULL, '東京'][1 + i // 8000]"),
              Map.entry("code", "['a', 'z', 'é'][1 + i // 15000] || (100000 + i)"),
              Map.entry("score", "CASE WHEN i % 9999 = 0 THEN 'NaN'::DOUBLE ELSE i / 8 END"),
              Map.entry("late", "i > 30000")));

  @TempDir private static Path folder;
  private static Statement ours;
  private static Statement theirs;
  private static String file;

  @BeforeAll
  static void write() throws SQLException {
    ours = DriverManager.getConnection("jdbc:phenix:mem:").createStatement();
    theirs = DriverManager.getConnection("jdbc:duckdb:").createStatement();
    file = "'" + folder.resolve("a.parquet") + "'";
    StringBuilder items = new StringBuilder("i AS id, [i, NULL] AS pair");
    COLUMNS.forEach((name, value) -> items.append(", ").append(value).append(" AS ").append(name));
    theirs.execute("CREATE TABLE t AS SELECT %s FROM range(%s) AS s(i)".formatted(items, ROWS));
    theirs.execute("COPY t TO %s (ROW_GROUP_SIZE %s)".formatted(file, GROUP_ROWS));
  }

  @AfterAll
  static void close() throws SQLException {
    ours.getConnection().close();
    theirs.getConnection().close();
  }

  @Test
  void randomComparisonsSelectTheSameRows() throws SQLException {
    long seed = Long.getLong("phenix.test.seed", 1);
    Random random = new Random(seed);
    for (int i = 0; i < 150; i++) {
      String condition = comparison(random);
      if (random.nextBoolean()) {
        condition += (random.nextInt(4) == 0 ? " OR " : " AND ") + comparison(random);
      }
      String sql =
          "SELECT count(*), min(id), max(id), sum(pair[1]), count(gaps), min(code) FROM %s WHERE ";
      assertEquals(
          rows(theirs, sql.formatted("t") + condition),
          rows(ours, sql.formatted(file) + condition),
          "seed " + seed + ": " + condition);
    }
  }

  /** Compares a column with one of its values, which is often at the edge of a row group. */
  private static String comparison(Random random) throws SQLException {
    String column = List.copyOf(COLUMNS.keySet()).get(random.nextInt(COLUMNS.size()));
    int edge = GROUP_ROWS * random.nextInt(1, ROWS / GROUP_ROWS) - random.nextInt(2);
    int row = random.nextBoolean() ? edge : random.nextInt(ROWS);
    String operator = OPERATORS.get(random.nextInt(OPERATORS.size()));
    try (ResultSet value =
        theirs.executeQuery(
            "SELECT COALESCE('''' || %s || '''', 'NULL') FROM t WHERE id = %s"
                .formatted(column, row))) {
      assertTrue(value.next());
      return random.nextBoolean()
          ? column + " " + operator + " " + value.getString(1)
          : value.getString(1) + " " + operator + " " + column;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id = 5000",
        "id BETWEEN 4500 AND 5000",
        "gaps > 4500 AND gaps < 5000",
        "price = -3750",
        "made = '1969-12-23 12:00'",
        "nanos = '1969-12-23 12:00'",
        "code = 'a105000'"
      })
  void rowGroupsThatCannotMatchAreNotRead(String condition) throws SQLException {
    String scan =
        rows(ours, "EXPLAIN ANALYZE SELECT id FROM %s WHERE %s".formatted(file, condition))
            .toString();
    long read = Long.parseLong(scan.replaceFirst("(?s).*FileScan.*?actual rows=([0-9]+).*", "$1"));
    assertTrue(read >= GROUP_ROWS && read <= 2 * GROUP_ROWS, scan);
  }

  @Test
  void eachValueOfAParameterSelectsItsOwnRowGroups() throws SQLException {
    try (PreparedStatement query =
        ours.getConnection().prepareStatement("SELECT count(*) FROM " + file + " WHERE id < ?")) {
      for (int limit : List.of(10, 30_000, 0)) {
        query.setInt(1, limit);
        try (ResultSet count = query.executeQuery()) {
          assertTrue(count.next());
          assertEquals(limit, count.getInt(1));
        }
      }
    }
  }

  /** The column {@code code} cannot be read as a number, so a query that reads it fails. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT sum(id) FROM %s WHERE small > 0",
        "SELECT count(*) FROM %s WHERE small > 0",
        "SELECT city, max(id) FROM %s WHERE small > 0 GROUP BY city ORDER BY 2",
        "SELECT id FROM %s WHERE small > 0 ORDER BY price LIMIT 3",
        "SELECT sum(a.id) FROM %s AS a JOIN (VALUES (3), (9)) AS v (n) ON a.small = v.n WHERE late IS NOT NULL"
      })
  void otherColumnsAreNotRead(String query) throws SQLException {
    String typed = "read_parquet(" + file + ", types = {'code': 'INT'})";
    assertEquals(rows(theirs, query.formatted("t")), rows(ours, query.formatted(typed)));
  }

  /** One file is divided by row groups, three too, and forty by files. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 40})
  void threadsReadEachRowOnce(int count) throws SQLException {
    Path parts = folder.resolve("of" + count);
    theirs.execute(
        "COPY (SELECT *, id * %s // %s AS part FROM t) TO '%s' (FORMAT parquet, PARTITION_BY part, ROW_GROUP_SIZE %s)"
            .formatted(count, ROWS, parts, GROUP_ROWS));
    for (String query :
        List.of(
            "SELECT part, count(*), sum(id), sum(pair[1]), count(gaps) FROM %s GROUP BY 1 ORDER BY 1",
            "SELECT city, count(*), max(code) FROM %s WHERE id > 9000 GROUP BY 1 ORDER BY 2, 3",
            "SELECT count(*) FROM %s WHERE id %% 50 = 0 AND city <> 'Zug'",
            "SELECT count(*) FROM %s WHERE id < 0",
            "SELECT id FROM %s ORDER BY code DESC LIMIT 5")) {
      String sql = query.formatted("'" + parts + "/*/*.parquet'");
      assertEquals(rows(theirs, sql), rows(ours, sql), sql);
    }
  }

  @Test
  void batchesThatShareALargeDictionaryAreGrouped() throws SQLException {
    String shops = "'" + folder.resolve("shops.parquet") + "'";
    theirs.execute(
        "COPY (SELECT id, CASE WHEN id % 11 > 0 THEN 'shop ' || id * id % 4999 END AS shop FROM t) TO "
            + shops
            + " (ROW_GROUP_SIZE 20480, DICTIONARY_SIZE_LIMIT 5000)");
    String sql = "SELECT shop, count(*), sum(id) FROM " + shops + " GROUP BY 1 ORDER BY min(id)";
    assertEquals(rows(theirs, sql), rows(ours, sql));
  }

  @Test
  void anErrorNamesTheRowOfTheFileBehindSkippedGroups() {
    String sql =
        "SELECT gaps FROM read_parquet("
            + file
            + ", types = {'gaps': 'SMALLINT'}) WHERE id > 30000";
    String message = assertThrows(SQLException.class, () -> rows(ours, sql)).getMessage();
    assertTrue(message.contains("row 32769 of"), message);
  }
}
