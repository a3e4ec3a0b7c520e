package io.phenixdb.benchmarks.analytics;

import io.phenixdb.benchmarks.analytics.TimedQuery.OverLimitException;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.AnalyticScale;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.benchmarks.tpcds.TpcdsQueries;
import io.phenixdb.benchmarks.tpcds.TpcdsTables;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A set of queries on PhenixDB and DuckDB, both on disk. Each query runs on one system and then on
 * the other, and the systems take turns to go first. The passes over the queries are:
 *
 * <ol>
 *   <li>the first executions in the process, whose answers must be equal;
 *   <li>passes that warm up;
 *   <li>the repeated executions, of which each query's median counts;
 *   <li>first executions on a warm server: ANALYZE has discarded all cached plans.
 * </ol>
 *
 * <p>An error, or a query that exceeds the time limit, fails the benchmark.
 */
public final class QuerySetBenchmark implements Benchmark {
  private static final int WARM_UPS = 2;

  /** Two threads, and PostgreSQL's rules for dividing integers and for ordering NULL. */
  private static final List<String> DUCKDB_SETTINGS =
      List.of(
          "SET threads = 2",
          "SET integer_division = true",
          "SET default_null_order = 'nulls_last_on_asc_first_on_desc'");

  private final String name;
  private final String title;
  private final Generator generator;
  private final Goals goals;

  private interface Generator {
    QuerySet generate(AnalyticScale scale, Path directory) throws IOException;
  }

  /** The highest ratios to DuckDB's times that meet the goals. */
  private record Goals(double eachQuery, double geometricMean) {}

  /** A loaded database and the seconds that each query took on it, pass by pass. */
  private record Contender(String name, Connection connection, List<double[]> passes) {}

  private QuerySetBenchmark(String name, String title, Generator generator, Goals goals) {
    this.name = name;
    this.title = title;
    this.generator = generator;
    this.goals = goals;
  }

  /** The 99 queries of TPC-DS. */
  public static QuerySetBenchmark tpcds() {
    return new QuerySetBenchmark(
        "tpcds",
        "TPC-DS",
        (scale, directory) ->
            new QuerySet(
                TpcdsTables.generate(scale.scaleFactor(), directory),
                TpcdsQueries.all(scale.scaleFactor())),
        new Goals(3, 0.8));
  }

  /** The queries of {@link Dashboard}. */
  public static QuerySetBenchmark dashboard() {
    return new QuerySetBenchmark(
        "dashboard",
        "dashboard",
        (scale, directory) -> Dashboard.generate(scale.rows() / 5, directory),
        new Goals(1.5, 1));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException, SQLException {
    Path directory = bench.newDirectory(name);
    bench.say("generating the data");
    QuerySet set = generator.generate(bench.analytic(), directory);
    List<SqlEngine> engines = new ArrayList<>(List.of(SqlEngines.phenixOnDisk(directory)));
    if (bench.peers() && bench.wants(StorageEngines.DUCKDB)) {
      String url = "jdbc:duckdb:" + directory.resolve("duck.db");
      engines.add(new SqlEngine(StorageEngines.DUCKDB, url, DUCKDB_SETTINGS));
    }
    List<Measurement> measurements = new ArrayList<>();
    List<Contender> contenders = new ArrayList<>();
    try (TimedQuery timed = new TimedQuery(bench.analytic().limitSeconds())) {
      for (SqlEngine engine : engines) {
        bench.say("loading " + engine.name());
        Contender contender = new Contender(engine.name(), engine.connect(), new ArrayList<>());
        contenders.add(contender);
        long start = System.nanoTime();
        execute(contender, set.loading());
        execute(contender, List.of("CHECKPOINT"));
        double seconds = (System.nanoTime() - start) / 1e9;
        measurements.add(Measurement.single(title + ", load", engine.name(), seconds, "s"));
      }
      runPasses(set, contenders, timed, bench);
    } finally {
      for (Contender contender : contenders) {
        contender.connection().close();
      }
    }
    report(List.copyOf(set.queries().keySet()), contenders, measurements);
    return measurements;
  }

  /** A quick run has one pass, which stands for all. */
  private static void runPasses(
      QuerySet set, List<Contender> contenders, TimedQuery timed, Workbench bench)
      throws SQLException {
    int passes = bench.scale().isQuick() ? 1 : 1 + WARM_UPS + bench.scale().rounds() + 1;
    for (int pass = 0; pass < passes; pass++) {
      bench.say("pass " + (pass + 1) + " of " + passes);
      for (Contender contender : contenders) {
        contender.passes().add(new double[set.queries().size()]);
        if (pass == passes - 1) {
          execute(contender, List.of("ANALYZE"));
        }
      }
      int index = 0;
      for (Map.Entry<String, String> query : set.queries().entrySet()) {
        Map<String, Answer> answers = new LinkedHashMap<>();
        for (Contender contender : (pass + index) % 2 == 0 ? contenders : contenders.reversed()) {
          TimedQuery.Run run = run(timed, contender, query.getKey(), query.getValue());
          contender.passes().getLast()[index] = run.seconds();
          answers.put(contender.name(), run.answer());
        }
        if (pass == 0) {
          check(query.getKey(), answers);
        }
        index++;
      }
    }
  }

  private static TimedQuery.Run run(
      TimedQuery timed, Contender contender, String query, String sql) {
    try {
      return timed.run(contender.connection(), sql);
    } catch (SQLException | OverLimitException e) {
      throw new IllegalStateException(contender.name() + " failed on query " + query, e);
    }
  }

  private static void check(String query, Map<String, Answer> answers) {
    Answer expected = answers.get(StorageEngines.DUCKDB);
    Answer found = answers.get(SqlEngines.PHENIX);
    if (expected != null && found != null) {
      Optional<String> difference = expected.difference(found);
      if (difference.isPresent()) {
        throw new IllegalStateException("query " + query + ": " + difference.get());
      }
    }
  }

  private static void execute(Contender contender, List<String> statements) throws SQLException {
    try (Statement statement = contender.connection().createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private void report(List<String> queries, List<Contender> contenders, List<Measurement> out) {
    for (int index = 0; index < queries.size(); index++) {
      String label = title + ", " + queries.get(index);
      for (Contender contender : contenders) {
        out.add(
            Measurement.of(label, contender.name(), repeated(contender, index).times(1e3), "ms"));
      }
    }
    for (Contender contender : contenders) {
      double repeated = sum(medians(contender));
      double warm = sum(contender.passes().getLast());
      double cold = sum(contender.passes().getFirst());
      out.add(figure("sum of repeated executions", contender, repeated, "s"));
      out.add(figure("sum of first executions in the process", contender, cold, "s"));
      out.add(figure("sum of first executions when warm", contender, warm, "s"));
      Measurement ratio = figure("first when warm over repeated", contender, warm / repeated, "x");
      out.add(contender.name().equals(SqlEngines.PHENIX) ? ratio.withGoal(Goal.atMost(2)) : ratio);
    }
    if (contenders.size() == 2) {
      compare(queries, contenders.getFirst(), contenders.getLast(), out);
    }
  }

  private void compare(List<String> queries, Contender own, Contender peer, List<Measurement> out) {
    double[] owns = medians(own);
    double[] peers = medians(peer);
    double logarithms = 0;
    for (int index = 0; index < owns.length; index++) {
      double ratio = owns[index] / peers[index];
      logarithms += Math.log(ratio);
      out.add(ratio(queries.get(index), own, ratio, goals.eachQuery()));
    }
    out.add(
        ratio("geometric mean", own, Math.exp(logarithms / owns.length), goals.geometricMean()));
    out.add(ratio("sum", own, sum(owns) / sum(peers), 1));
  }

  private Measurement ratio(String what, Contender own, double value, double goal) {
    return figure(what + ", times the time of DuckDB", own, value, "x").withGoal(Goal.atMost(goal));
  }

  private Measurement figure(String what, Contender contender, double value, String unit) {
    return Measurement.single(title + ", " + what, contender.name(), value, unit);
  }

  private static Summary repeated(Contender contender, int query) {
    List<double[]> passes = contender.passes();
    List<double[]> measured =
        passes.size() == 1 ? passes : passes.subList(1 + WARM_UPS, passes.size() - 1);
    return Summary.of(measured.stream().mapToDouble(pass -> pass[query]).toArray());
  }

  private static double[] medians(Contender contender) {
    return IntStream.range(0, contender.passes().getFirst().length)
        .mapToDouble(query -> repeated(contender, query).median())
        .toArray();
  }

  private static double sum(double[] seconds) {
    return Arrays.stream(seconds).sum();
  }
}
