package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** The throughput of embedded lookups by key, with {@code track_statements} on and off in turns. */
final class StatisticsCostBenchmark implements Benchmark {
  private static final int ROWS = 100_000;
  private static final int LOOKUPS = 10_000;
  private static final int WARM_UPS = 100;
  private static final int ROUNDS = 1_001;

  @Override
  public String name() {
    return "statistics-cost";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:" + name());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id BIGINT PRIMARY KEY, v BIGINT)");
      statement.execute("INSERT INTO t SELECT i, i FROM generate_series(1, " + ROWS + ") AS g (i)");
      try (PreparedStatement lookup = connection.prepareStatement("SELECT v FROM t WHERE id = ?")) {
        Random random = new Random(1);
        double[] costs = new double[WARM_UPS + (bench.scale().isQuick() ? 3 : ROUNDS)];
        for (int i = 0; i < costs.length; i++) {
          boolean onFirst = i % 2 == 0;
          double first = nanos(statement, onFirst, lookup, random);
          double second = nanos(statement, !onFirst, lookup, random);
          costs[i] = 100 * (1 - (onFirst ? second / first : first / second));
        }
        Summary cost = Summary.of(Arrays.copyOfRange(costs, WARM_UPS, costs.length));
        return List.of(
            Measurement.of("point queries lost to statistics", SqlEngines.PHENIX, cost, "%")
                .withGoal(Goal.atMost(2)));
      }
    }
  }

  /** The first lookups after a change of the setting are not timed: they renew the plan. */
  private static double nanos(
      Statement statement, boolean tracked, PreparedStatement lookup, Random random)
      throws SQLException {
    statement.execute("ALTER SYSTEM SET track_statements = " + (tracked ? "on" : "off"));
    look(lookup, random, LOOKUPS / 10);
    long start = System.nanoTime();
    look(lookup, random, LOOKUPS);
    return (double) (System.nanoTime() - start);
  }

  private static void look(PreparedStatement lookup, Random random, int count) throws SQLException {
    for (int i = 0; i < count; i++) {
      long id = 1 + random.nextInt(ROWS);
      lookup.setLong(1, id);
      try (ResultSet row = lookup.executeQuery()) {
        if (!row.next() || row.getLong(1) != id) {
          throw new IllegalStateException("wrong row for key " + id);
        }
      }
    }
  }
}
