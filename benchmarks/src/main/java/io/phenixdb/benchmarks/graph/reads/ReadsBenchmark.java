package io.phenixdb.benchmarks.graph.reads;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.graph.KuzuGraph;
import io.phenixdb.benchmarks.graph.reads.Workload.Query;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mean time of each query of a workload over the same parameters, from one client. All systems
 * must give the same rows. PhenixDB and Kuzu are embedded, and PostgreSQL answers over loopback.
 */
public final class ReadsBenchmark implements Benchmark {
  private static final int PARAMETER_SETS = 20;
  private static final long WARMUP_NANOS = 3_000_000_000L;
  private static final double ROUND_NANOS = 1e8;

  /** A query that takes longer is timed only once. */
  private static final double SLOW_MILLIS = 500;

  private final String name;

  /** Makes the data, given whether the run is a quick one. */
  private final Function<Boolean, GraphData> data;

  private ReadsBenchmark(String name, Function<Boolean, GraphData> data) {
    this.name = name;
    this.data = data;
  }

  /** The reads of LDBC SNB Interactive on six million edges. */
  public static Benchmark snb() {
    return new ReadsBenchmark("snb", quick -> new SnbData(quick ? 100 : 10_000));
  }

  /** The complex reads of LDBC FinBench on six million edges. */
  public static Benchmark finBench() {
    return new ReadsBenchmark("finbench", quick -> new FinBenchData(quick ? 2_000 : 500_000));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    Workload workload = Workload.read(name + ".txt");
    GraphData rows = data.apply(bench.scale().isQuick());
    Path folder = bench.newDirectory(name);
    try (CsvTables tables = new CsvTables(workload, folder)) {
      rows.write(tables);
    }
    Random random = new Random(1);
    List<Map<String, Object>> parameters =
        Stream.generate(() -> rows.parameters(random)).limit(PARAMETER_SETS).toList();
    List<GraphSystem> systems = new ArrayList<>();
    try (DatabaseServer postgres = bench.peers() ? startPostgres() : null) {
      try {
        open(systems, folder, postgres, bench.peers());
        for (GraphSystem system : systems) {
          bench.say("loading " + system.name());
          system.load(workload, folder);
        }
        return measure(workload, systems, parameters, bench);
      } finally {
        for (GraphSystem system : systems) {
          system.close();
        }
      }
    }
  }

  private static @Nullable DatabaseServer startPostgres() throws IOException, InterruptedException {
    return PostgresServer.start(
        "shared_buffers=2GB", "work_mem=128MB", "random_page_cost=1.1", "jit=off");
  }

  private static void open(
      List<GraphSystem> systems, Path folder, @Nullable DatabaseServer postgres, boolean peers)
      throws SQLException {
    systems.add(new SqlSystem(SqlEngines.PHENIX, SqlEngines.phenixOnDisk(folder).connect(), true));
    if (postgres != null) {
      systems.add(
          new SqlSystem(postgres.name(), DriverManager.getConnection(postgres.url()), false));
    }
    if (peers) {
      systems.add(new KuzuSystem(new KuzuGraph(folder)));
    }
  }

  private List<Measurement> measure(
      Workload workload,
      List<GraphSystem> systems,
      List<Map<String, Object>> parameters,
      Workbench bench)
      throws Exception {
    List<Measurement> figures = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (Query query : workload.queries()) {
      bench.say(query.name());
      List<Measurement> times = measure(query, systems, parameters, bench);
      figures.addAll(times);
      times.stream()
          .skip(1)
          .mapToDouble(peer -> times.getFirst().value().median() / peer.value().median())
          .max()
          .ifPresent(ratio -> {
            ratios.add(ratio);
            figures.add(ratio(query.name(), ratio, 2));
          });
    }
    ratios.stream()
        .mapToDouble(Math::log)
        .average()
        .ifPresent(mean -> figures.add(ratio(name + ", geometric mean", Math.exp(mean), 0.5)));
    return figures;
  }

  private static Measurement ratio(String what, double ratio, double most) {
    return Measurement.single(what + ", to the faster peer", SqlEngines.PHENIX, ratio, "x")
        .withGoal(Goal.atMost(most));
  }

  /** The time of a query on each system. */
  private static List<Measurement> measure(
      Query query, List<GraphSystem> systems, List<Map<String, Object>> parameters, Workbench bench)
      throws Exception {
    List<Measurement> times = new ArrayList<>();
    List<List<String>> expected = List.of();
    for (GraphSystem system : systems) {
      GraphSystem.Prepared prepared = system.prepare(query);
      List<List<String>> answers = new ArrayList<>();
      long start = System.nanoTime();
      try {
        for (Map<String, Object> values : parameters) {
          answers.add(prepared.rows(values).stream().sorted().toList());
        }
      } catch (SQLTimeoutException e) {
        bench.say(query.name() + " on " + system.name() + " is left out: " + e.getMessage());
        continue;
      }
      double millis = (System.nanoTime() - start) / 1e6 / parameters.size();
      expected = expected.isEmpty() ? answers : expected;
      check(query.name() + " on " + system.name(), expected, answers, parameters);
      Summary time =
          bench.scale().isQuick() || millis > SLOW_MILLIS
              ? Summary.of(millis)
              : time(prepared, parameters, bench);
      times.add(Measurement.of(query.name(), system.name(), time, "ms"));
    }
    return times;
  }

  private static void check(
      String what,
      List<List<String>> expected,
      List<List<String>> answers,
      List<Map<String, Object>> parameters) {
    if (answers.stream().allMatch(List::isEmpty)) {
      throw new IllegalStateException(what + " has no rows for any parameters");
    }
    for (int i = 0; i < answers.size(); i++) {
      if (!answers.get(i).equals(expected.get(i))) {
        throw new IllegalStateException(
            "%s gives %s instead of %s for %s"
                .formatted(what, answers.get(i), expected.get(i), parameters.get(i)));
      }
    }
  }

  /** Milliseconds for one execution, after three seconds of warm-up. */
  private static Summary time(
      GraphSystem.Prepared prepared, List<Map<String, Object>> parameters, Workbench bench)
      throws Exception {
    Operation all =
        () -> {
          for (Map<String, Object> values : parameters) {
            var unused = prepared.rows(values);
          }
        };
    long start = System.nanoTime();
    int passes = 0;
    for (; System.nanoTime() - start < WARMUP_NANOS; passes++) {
      all.run();
    }
    int repeats = (int) Math.max(1, passes * ROUND_NANOS / (System.nanoTime() - start));
    Operation round =
        () -> {
          for (int i = 0; i < repeats; i++) {
            all.run();
          }
        };
    return Rounds.measure(round, 0, bench.scale().rounds())
        .seconds()
        .times(1e3 / repeats / parameters.size());
  }
}
