package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Loads a table with {@code INSERT ... VALUES} statements of 5,000 rows of literals, as a dump or
 * an ORM writes them. One client sends them, and each is a transaction.
 */
public final class InsertValuesBenchmark implements Benchmark {
  private static final int STATEMENT_ROWS = 5_000;
  private static final int WARM_UP_ROUNDS = 8;
  private static final int ROUNDS = 5;

  @Override
  public String name() {
    return "insert-values";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int rows = bench.scale().rows();
    List<String> inserts = new ArrayList<>();
    for (int first = 0; first < rows; first += STATEMENT_ROWS) {
      inserts.add(
          IntStream.range(first, Math.min(rows, first + STATEMENT_ROWS))
              .mapToObj(InsertValuesBenchmark::row)
              .collect(Collectors.joining(",\n", "INSERT INTO payment VALUES\n", "")));
    }
    return OltpSystems.measure(bench, engine -> measure(engine, inserts, bench), Ratios::noWorse);
  }

  private static String row(int id) {
    return String.format(
        Locale.ROOT,
        "(%d, %d, 'payment number %d', %d.%02d, '2026-%02d-%02d 12:%02d:00', %b, %s)",
        id,
        id % 1_000 - 500,
        id,
        id % 10_000,
        id % 100,
        1 + id % 12,
        1 + id % 28,
        id % 60,
        id % 2 == 0,
        id % 3 == 0 ? "NULL" : "'it''s paid'");
  }

  private static List<Measurement> measure(SqlEngine engine, List<String> inserts, Workbench bench)
      throws SQLException {
    bench.say(engine.name());
    int rows = bench.scale().rows();
    boolean quick = bench.scale().isQuick();
    double[] rates = new double[quick ? 1 : WARM_UP_ROUNDS + ROUNDS];
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      for (int round = 0; round < rates.length; round++) {
        rates[round] = rows / secondsToLoad(statement, inserts, rows);
      }
    }
    double[] warm = quick ? rates : Arrays.copyOfRange(rates, WARM_UP_ROUNDS, rates.length);
    return List.of(Measurement.of("INSERT ... VALUES", engine.name(), Summary.of(warm), "rows/s"));
  }

  private static double secondsToLoad(Statement statement, List<String> inserts, int rows)
      throws SQLException {
    statement.execute(
        "CREATE TABLE payment (id BIGINT PRIMARY KEY, account INTEGER NOT NULL, title VARCHAR(40),"
            + " amount NUMERIC(12, 2), paid TIMESTAMP, booked BOOLEAN, note VARCHAR(200))");
    long start = System.nanoTime();
    for (String insert : inserts) {
      statement.execute(insert);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    try (ResultSet sums =
        statement.executeQuery("SELECT SUM(id), COUNT(note), COUNT(paid) FROM payment")) {
      if (!sums.next()
          || sums.getLong(1) != rows * (rows - 1L) / 2
          || sums.getInt(2) != rows - Math.ceilDiv(rows, 3)
          || sums.getInt(3) != rows) {
        throw new IllegalStateException("the table does not hold the inserted rows");
      }
    }
    statement.execute("DROP TABLE payment");
    return seconds;
  }
}
