package io.phenixdb.benchmarks.analytics;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.benchmarks.tpcds.TpcdsQueries;
import io.phenixdb.benchmarks.tpcds.TpcdsTables;
import io.phenixdb.sqltests.tpch.TpchQueries;
import io.phenixdb.sqltests.tpch.TpchTables;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What {@code learn_plans} gains on correlated predicates, and whether it slows TPC queries. */
public final class PlanLearningBenchmark implements Benchmark {
  private static final int LEARNING_PASSES = 10;
  private static final int CORRELATED_ROUNDS = 15;
  private static final int MEASURED_PASSES = 7;
  private static final double SLOWER = 1.1;

  /** A query that seems slower is measured again with more pairs, which reduces the noise. */
  private static final int[] PAIRS = {3, 15, 61};

  private final String name;

  private PlanLearningBenchmark(String name) {
    this.name = name;
  }

  /** The benchmarks of correlated predicates, TPC-H and TPC-DS. */
  public static List<Benchmark> all() {
    return Stream.of("learn-correlated", "learn-tpch", "learn-tpcds")
        .<Benchmark>map(PlanLearningBenchmark::new)
        .toList();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    double scale = bench.analytic().scaleFactor();
    boolean onDisk = !name.equals("learn-correlated");
    String url =
        "jdbc:phenix:" + (onDisk ? bench.newDirectory(name).toAbsolutePath() : "mem:" + name);
    try (Connection connection = DriverManager.getConnection(url)) {
      switch (name) {
        case "learn-tpch" -> {
          for (String table : TpchTables.names()) {
            seconds(connection, TpchTables.definition(table, "VARCHAR(200)"));
            TpchTables.insert(connection, table, scale, false);
          }
          return slowdown(
              connection,
              IntStream.rangeClosed(1, TpchQueries.COUNT).mapToObj(TpchQueries::text).toList(),
              bench);
        }
        case "learn-tpcds" -> {
          var unused = pass(connection, TpcdsTables.generate(scale, bench.newDirectory(name)));
          return slowdown(connection, List.copyOf(TpcdsQueries.all(scale).values()), bench);
        }
        default -> {
          return correlated(connection, bench.scale().isQuick() ? 100_000 : 1_000_000);
        }
      }
    }
  }

  /** The columns a to f are equal, so a filter on all of them passes a quarter of the rows. */
  private static List<Measurement> correlated(Connection connection, int rows) throws SQLException {
    String series = " FROM generate_series(1, %d) AS g (i)";
    var unused =
        pass(
            connection,
            List.of(
                "CREATE TABLE sale AS SELECT i * 7919::BIGINT % 20000 + 1 AS item, i % 4 AS a,"
                    + " i % 4 AS b, i % 4 AS c, i % 4 AS d, i % 4 AS e, i % 4 AS f"
                    + series.formatted(rows),
                "CREATE TABLE item (id BIGINT PRIMARY KEY, kind INT)",
                "INSERT INTO item SELECT i, i % 100" + series.formatted(20_000)));
    String from =
        " FROM sale JOIN item ON id = item WHERE a = 1 AND b = 1 AND c = 1 AND d = 1 AND e = 1"
            + " AND f = 1";
    List<String> queries =
        List.of(
            "SELECT SUM(kind)" + from,
            "SELECT COUNT(*)" + from + " AND kind < 50",
            "SELECT kind, COUNT(*)" + from + " GROUP BY kind");
    double[] changes = new double[CORRELATED_ROUNDS];
    for (int round = 0; round < changes.length; round++) {
      seconds(connection, "ALTER SYSTEM SET learn_plans = on");
      seconds(connection, "SELECT pg_stat_statements_reset()");
      seconds(connection, "ANALYZE");
      double[] totals = new double[3];
      for (int execution = 0; execution < totals.length; execution++) {
        totals[execution] = Arrays.stream(pass(connection, queries)).sum();
      }
      seconds(connection, "ALTER SYSTEM SET learn_plans = off");
      changes[round] = 100 * (1 - totals[2] / Arrays.stream(best(connection, queries)).sum());
    }
    String label = "correlated predicates, time saved by the third execution";
    return List.of(
        Measurement.of(label, SqlEngines.PHENIX, Summary.of(changes), "%")
            .withGoal(Goal.atLeast(30)));
  }

  private List<Measurement> slowdown(Connection connection, List<String> queries, Workbench bench)
      throws SQLException {
    boolean quick = bench.scale().isQuick();
    seconds(connection, "CHECKPOINT");
    seconds(connection, "ALTER SYSTEM SET learn_plans = on");
    for (int i = 0; i < (quick ? 1 : LEARNING_PASSES); i++) {
      var unused = pass(connection, queries);
    }
    double[] ratios = new double[queries.size()];
    for (int i = 0; i < ratios.length; i++) {
      for (int stage = 0;
          stage == 0 || (!quick && stage < PAIRS.length && ratios[i] > SLOWER);
          stage++) {
        ratios[i] = ratio(connection, queries.get(i), quick ? 1 : PAIRS[stage]);
      }
      if (ratios[i] > SLOWER) {
        bench.say("query " + (i + 1) + " takes " + ratios[i] + " times as long");
      }
    }
    tellDecisions(connection, bench);
    long slower = Arrays.stream(ratios).filter(ratio -> ratio > SLOWER).count();
    double mean = Math.exp(Arrays.stream(ratios).map(Math::log).average().orElseThrow());
    return List.of(
        Measurement.single(
            name + ", time with learning, geometric mean", SqlEngines.PHENIX, mean, "x"),
        Measurement.single(
                name + ", over 10% slower", SqlEngines.PHENIX, (double) slower, "queries")
            .withGoal(Goal.atMost(0)));
  }

  /**
   * The median time of a query with learning by that without. The two take turns at going first.
   */
  private static double ratio(Connection connection, String query, int pairs) throws SQLException {
    double[] ratios = new double[pairs];
    for (int i = 0; i < pairs; i++) {
      boolean onFirst = i % 2 == 0;
      double first = seconds(connection, query, onFirst);
      double second = seconds(connection, query, !onFirst);
      ratios[i] = onFirst ? first / second : second / first;
    }
    return Summary.of(ratios).median();
  }

  private static void tellDecisions(Connection connection, Workbench bench) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT outcome, COUNT(*) FROM sys.decisions GROUP BY 1 ORDER BY 1")) {
      while (rows.next()) {
        bench.say(rows.getLong(2) + " trials ended with the new plan " + rows.getString(1));
      }
    }
  }

  private static double[] best(Connection connection, List<String> queries) throws SQLException {
    double[] best = pass(connection, queries);
    for (int i = 1; i < MEASURED_PASSES; i++) {
      lower(best, pass(connection, queries));
    }
    return best;
  }

  private static void lower(double[] best, double[] times) {
    Arrays.setAll(best, query -> Math.min(best[query], times[query]));
  }

  private static double[] pass(Connection connection, List<String> statements) throws SQLException {
    double[] times = new double[statements.size()];
    for (int i = 0; i < times.length; i++) {
      times[i] = seconds(connection, statements.get(i));
    }
    return times;
  }

  private static double seconds(Connection connection, String query, boolean learning)
      throws SQLException {
    seconds(connection, "ALTER SYSTEM SET learn_plans = " + (learning ? "on" : "off"));
    return seconds(connection, query);
  }

  private static double seconds(Connection connection, String sql) throws SQLException {
    long start = System.nanoTime();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          var unused = rows.getObject(1);
        }
      }
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
