package io.phenixdb.benchmarks.time;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The table {@code reading}: each device reports a temperature every ten seconds, with a daily
 * cycle and noise. The same rows in each engine. Immutable.
 *
 * @param rows how many there are once it is loaded
 */
record Readings(long rows) {
  static final int DEVICES = 1_000;
  static final int STEP_SECONDS = 10;
  static final LocalDateTime START = LocalDateTime.of(2026, 1, 1, 0, 0);

  private static final long ROWS_A_STATEMENT = 5_000_000;

  /** When the row of a number is measured. */
  static LocalDateTime time(long row) {
    return START.plusSeconds(row / DEVICES * STEP_SECONDS);
  }

  /** That moment in SQL. */
  static String literal(long row) {
    return "TIMESTAMP '"
        + time(row).format(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT))
        + "'";
  }

  /** Creates and fills the table. */
  void load(Connection connection) throws SQLException {
    SqlEngine.execute(
        connection,
        "CREATE TABLE reading (made TIMESTAMP NOT NULL, device INT NOT NULL, v DOUBLE PRECISION)");
    for (long from = 0; from < rows; from += ROWS_A_STATEMENT) {
      SqlEngine.execute(
          connection,
          """
          INSERT INTO reading
          SELECT %s + step * INTERVAL '%s' SECOND, device,
                 (200 + device %% 50 + noise + FLOOR(CAST(ABS(step %% 8640 - 4320) AS DOUBLE PRECISION) / 72)) / 10
          FROM (SELECT CAST((i - i %% %s) / %s AS INT) AS step, i %% %s AS device,
                       CAST(CAST(i AS BIGINT) * i %% 2147483647 AS BIGINT) * 48271 %% 2147483647 %% 8
                         AS noise
                FROM GENERATE_SERIES(%s, %s) AS g (i)) AS s
          """
              .formatted(
                  literal(0),
                  STEP_SECONDS,
                  DEVICES,
                  DEVICES,
                  DEVICES,
                  from,
                  Math.min(rows, from + ROWS_A_STATEMENT) - 1));
    }
  }

  /** The numbers in the rows of a query, added up: what tells two answers apart. */
  static double checksum(PreparedStatement query) throws SQLException {
    double sum = 0;
    try (ResultSet rows = query.executeQuery()) {
      int columns = rows.getMetaData().getColumnCount();
      while (rows.next()) {
        for (int column = 1; column <= columns; column++) {
          sum += rows.getObject(column) instanceof Number number ? number.doubleValue() : 1;
        }
      }
    }
    return sum;
  }

  /** The same for a text. */
  static double checksum(Connection connection, String sql) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      return checksum(query);
    }
  }

  /** Fails unless two answers agree but for the order in which fractions were added. */
  static void expect(String what, double found, double expected) {
    if (Math.abs(found - expected) > 1e-9 * Math.abs(expected)) {
      throw new IllegalStateException(what + ": " + found + " in the place of " + expected);
    }
  }
}
