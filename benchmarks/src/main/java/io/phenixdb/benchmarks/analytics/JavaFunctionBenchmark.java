package io.phenixdb.benchmarks.analytics;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.vectorized;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.DOUBLE;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.executor.udf.FunctionRegistry;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Java scalar functions beside the built-in expressions that compute the same, each summed over a
 * table in memory on one thread. The two queries take turns, and each round gives one ratio.
 */
public final class JavaFunctionBenchmark implements Benchmark {
  private static final int WARM_UPS = 15;
  private static final int ROUNDS = 15;
  private static final Goal ON_BATCHES = Goal.atMost(1.5);

  private record Pair(String name, String builtIn, String java, @Nullable Goal goal) {}

  private static final List<Pair> PAIRS =
      List.of(
          new Pair("SQRT on batches", "SQRT(x)", "java_sqrt(x)", ON_BATCHES),
          new Pair("SQRT on batches, a tenth NULL", "SQRT(y)", "java_sqrt(y)", ON_BATCHES),
          new Pair("ABS on batches", "ABS(n)", "java_abs(n)", ON_BATCHES),
          new Pair("x * x + x on batches", "x * x + x", "java_square(x)", ON_BATCHES),
          new Pair("SQRT row by row", "SQRT(x)", "row_sqrt(x)", null));

  @Override
  public String name() {
    return "java-functions";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    long rows = bench.analytic().rows();
    List<Measurement> measurements = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:")) {
      register(FunctionRegistry.of(connection));
      SqlEngine.execute(
          connection, "CREATE TABLE numbers (n BIGINT NOT NULL, x DOUBLE NOT NULL, y DOUBLE)");
      Facts.fill(
          connection,
          "numbers",
          rows,
          "(i * 7919) % 1000003 - 500000, i % 1009, CASE WHEN i % 10 > 0 THEN i % 1009 END");
      SqlEngine.execute(connection, "SET max_parallel_workers = 1");
      for (Pair pair : PAIRS) {
        measurements.addAll(measure(connection, pair, rows));
      }
    }
    return measurements;
  }

  private static List<Measurement> measure(Connection connection, Pair pair, long rows)
      throws Exception {
    double expected = sum(connection, pair.builtIn());
    if (Math.abs(sum(connection, pair.java()) - expected) > 1e-9 * expected) {
      throw new IllegalStateException(pair.java() + " differs from " + pair.builtIn());
    }
    double[] builtIn = new double[ROUNDS];
    double[] java = new double[ROUNDS];
    double[] ratios = new double[ROUNDS];
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      int slot = Math.max(0, round);
      builtIn[slot] = nanos(connection, pair.builtIn()) / rows;
      java[slot] = nanos(connection, pair.java()) / rows;
      ratios[slot] = java[slot] / builtIn[slot];
    }
    return List.of(
        Measurement.of(pair.name() + ", for each row", "built-in", Summary.of(builtIn), "ns"),
        Measurement.of(pair.name() + ", for each row", "Java", Summary.of(java), "ns"),
        new Measurement(
            pair.name() + ", times the built-in time",
            "Java",
            Summary.of(ratios),
            "x",
            pair.goal()));
  }

  private static double nanos(Connection connection, String expression) throws SQLException {
    long start = System.nanoTime();
    var _ = sum(connection, expression);
    return (double) (System.nanoTime() - start);
  }

  private static double sum(Connection connection, String expression) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT SUM(" + expression + ") FROM numbers")) {
      return result.next() ? result.getDouble(1) : Double.NaN;
    }
  }

  private static void register(FunctionRegistry registry) throws SQLException {
    registry.register(
        vectorized(
                "java_sqrt",
                List.of(DOUBLE),
                DOUBLE,
                (in, out) -> {
                  for (int row = 0; row < in.size(); row++) {
                    out.setDouble(row, Math.sqrt(in.getDouble(0, row)));
                  }
                })
            .immutable(),
        vectorized(
                "java_abs",
                List.of(BIGINT),
                BIGINT,
                (in, out) -> {
                  for (int row = 0; row < in.size(); row++) {
                    out.setLong(row, Math.abs(in.getLong(0, row)));
                  }
                })
            .immutable(),
        vectorized(
                "java_square",
                List.of(DOUBLE),
                DOUBLE,
                (in, out) -> {
                  for (int row = 0; row < in.size(); row++) {
                    double x = in.getDouble(0, row);
                    out.setDouble(row, x * x + x);
                  }
                })
            .immutable(),
        scalar("row_sqrt", DOUBLE, DOUBLE, Math::sqrt).immutable());
  }
}
