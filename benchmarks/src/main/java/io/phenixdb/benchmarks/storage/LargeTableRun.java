package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Sampling;
import io.phenixdb.benchmarks.measure.Throughput;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The process of {@link LargeTableBenchmark}: loads a table, looks rows up by their keys and reads
 * all of them, and prints a line for each figure.
 */
final class LargeTableRun {
  static final String INSERTED = "inserted rows a second: ";
  static final String SELECTED = "selected rows a second: ";
  static final String SCANNED = "scanned rows a second: ";

  /** A commit holds this many rows; H2 keeps more of one transaction in memory than it has. */
  private static final int COMMIT_ROWS = 100_000;

  private LargeTableRun() {}

  /**
   * Runs it.
   *
   * @param arguments the engine's name, a folder for its files or {@code -} for a table in memory,
   *     the number of rows, and milliseconds to warm up and to measure lookups
   */
  public static void main(String[] arguments) throws Exception {
    int rows = Integer.parseInt(arguments[2]);
    Sampling sampling = new Sampling(Long.parseLong(arguments[3]), Long.parseLong(arguments[4]), 1);
    SqlEngine engine = engine(arguments[0], arguments[1]);
    try (Connection connection = engine.connect()) {
      long start = System.nanoTime();
      AccountTable.create(connection);
      for (int from = 0; from < rows; from += COMMIT_ROWS) {
        AccountTable.insert(connection, from, Math.min(COMMIT_ROWS, rows - from));
      }
      tell(INSERTED, rows / seconds(start));
      SplittableRandom random = new SplittableRandom(42);
      try (PreparedStatement select = connection.prepareStatement(AccountTable.SELECT + "?")) {
        Throughput lookups =
            Throughput.measure(
                List.of(() -> AccountTable.select(select, random.nextInt(rows))), sampling);
        tell(SELECTED, lookups.perSecond().median());
      }
      tell(SCANNED, rows / scan(connection, rows)); // Once: H2 would keep the answer.
    }
    engine.end();
  }

  private static SqlEngine engine(String name, String folder) {
    List<SqlEngine> engines =
        folder.equals("-")
            ? SqlEngines.inMemory("large", true)
            : SqlEngines.onDisk(Path.of(folder), true);
    return engines.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  /** The seconds that it takes to read all columns of all rows but their keys. */
  private static double scan(Connection connection, int rows) throws SQLException {
    long start = System.nanoTime();
    try (Statement statement = connection.createStatement();
        ResultSet result =
            statement.executeQuery(
                "SELECT COUNT(*), SUM(balance), MIN(region), MAX(opened), MAX(owner) FROM account")) {
      if (!result.next() || result.getLong(1) != rows) {
        throw new IllegalStateException("the table has not " + rows + " rows");
      }
    }
    return seconds(start);
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  private static void tell(String figure, double value) {
    System.out.println(figure + value);
  }
}
