package io.phenixdb.benchmarks.interchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parquet files go from PhenixDB to DuckDB and back. Here, since this module has DuckDB. */
@Tag("long")
class ParquetInterchangeTest {
  private static final String ROWS =
      """
      SELECT i AS id, i % 2 = 0 AS flag, i * 0.5 AS half, 'text é ' || i AS name,
        CAST(i AS DECIMAL(12, 3)) AS money, CAST(i AS DECIMAL(30, 2)) AS wide,
        DATE '2026-02-27' + CAST(i % 9 AS INTEGER) * INTERVAL '1' DAY AS day,
        TIMESTAMP '1969-12-31 23:00:00.25' + i * INTERVAL '1' HOUR AS moment,
        CASE WHEN i % 3 = 0 THEN NULL ELSE i END AS gaps
      FROM numbers
      """;

  /** What both print alike. */
  private static final String SHOWN =
      "id, flag, half, name, money, wide, CAST(CAST(day AS DATE) AS VARCHAR),"
          + " CAST(moment AS VARCHAR), gaps";

  @TempDir private Path folder;

  static List<String> rows(Statement statement, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(sql)) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        StringBuilder row = new StringBuilder();
        for (int i = 1; i <= width; i++) {
          Object value = result.getObject(i);
          // The two drivers have different texts for these.
          row.append(
                  value instanceof Boolean || value instanceof Double ? value : result.getString(i))
              .append('|');
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  @Test
  void whatOneWritesTheOtherReads() throws SQLException {
    String ours = folder.resolve("ours.parquet").toString();
    String theirs = folder.resolve("theirs.parquet").toString();
    try (Connection phenix = DriverManager.getConnection("jdbc:phenix:mem:");
        Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement phenixStatement = phenix.createStatement();
        Statement duckStatement = duck.createStatement()) {
      phenixStatement.execute(
          "COPY ("
              + ROWS.replace("numbers", "generate_series(1, 3000) AS s(i)")
              + ") TO '"
              + ours
              + "'");
      duckStatement.execute(
          "COPY (" + ROWS.replace("numbers", "range(1, 3001) AS s(i)") + ") TO '" + theirs + "'");
      phenixStatement.execute(
          "CREATE TABLE t (id BIGINT, flag BOOLEAN, half DECIMAL(12, 1), name VARCHAR,"
              + " money DECIMAL(12, 3), wide DECIMAL(30, 2), day DATE, moment TIMESTAMP, gaps INT)");
      phenixStatement.execute("COPY t FROM '" + theirs + "'");
      List<String> read =
          rows(duckStatement, "SELECT " + SHOWN + " FROM '" + ours + "' ORDER BY id");
      List<String> expected =
          rows(duckStatement, "SELECT " + SHOWN + " FROM '" + theirs + "' ORDER BY id");
      assertEquals(3_000, expected.size());
      assertEquals(expected, read);
      assertEquals(expected, rows(phenixStatement, "SELECT " + SHOWN + " FROM t ORDER BY id"));
    }
  }
}
