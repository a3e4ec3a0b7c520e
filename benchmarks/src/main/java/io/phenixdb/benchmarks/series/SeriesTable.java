package io.phenixdb.benchmarks.series;

import io.phenixdb.benchmarks.engine.Folders;
import io.phenixdb.benchmarks.engine.SqlEngine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;

/** A series as a table of times and values, in the files of a database. */
final class SeriesTable {
  private static final LocalDateTime START = LocalDateTime.of(2026, 1, 1, 0, 0);

  private SeriesTable() {}

  /**
   * Loads a series and returns how many bytes its table takes.
   *
   * @param folder empty, where the database is
   * @param placing a statement that moves the rows to where they are measured, or an empty text
   */
  static long bytes(SeriesFile series, SqlEngine engine, Path folder, String placing)
      throws IOException, SQLException {
    Path csv = Files.createTempFile("phenix-series", ".csv");
    try {
      write(series, csv);
      try (Connection connection = engine.connect();
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE series (measured_at TIMESTAMP NOT NULL, v DOUBLE PRECISION)");
        statement.execute("COPY series FROM '" + csv + "' (FORMAT csv)");
        if (!placing.isEmpty()) {
          statement.execute(placing);
        }
        statement.execute("CHECKPOINT");
        expect(series, statement);
      }
      return Folders.bytes(folder);
    } finally {
      Files.delete(csv);
    }
  }

  private static void write(SeriesFile series, Path csv) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(csv)) {
      for (int row = 0; row < series.values().length; row++) {
        out.write(START.plusMinutes(row) + ":00," + series.values()[row] + "\n");
      }
    }
  }

  private static void expect(SeriesFile series, Statement statement) throws SQLException {
    double largest = Double.NEGATIVE_INFINITY;
    for (double value : series.values()) {
      largest = Math.max(largest, value);
    }
    try (ResultSet rows = statement.executeQuery("SELECT COUNT(*), MAX(v) FROM series")) {
      if (!rows.next()
          || rows.getLong(1) != series.values().length
          || rows.getDouble(2) != largest) {
        throw new IllegalStateException(series.name() + " is not what was loaded");
      }
    }
  }
}
