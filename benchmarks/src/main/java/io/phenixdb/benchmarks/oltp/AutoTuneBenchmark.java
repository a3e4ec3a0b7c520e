package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** A workload on a database that tunes itself, against one with indexes chosen by hand. */
public final class AutoTuneBenchmark implements Benchmark {
  private static final Duration TUNING = Duration.ofSeconds(45);
  private static final Duration QUICK_TUNING = Duration.ofSeconds(4);
  private static final int ROUNDS = 7;

  private final String name;
  private final Function<Boolean, TuningLoad> loads;

  private AutoTuneBenchmark(String name, Function<Boolean, TuningLoad> loads) {
    this.name = name;
    this.loads = loads;
  }

  /** The benchmarks of all workloads, and that of the cost of statistics. */
  public static List<Benchmark> all() {
    return List.of(
        new StatisticsCostBenchmark(),
        new AutoTuneBenchmark("auto-tpcc", TuningLoad::tpcc),
        new AutoTuneBenchmark("auto-rentals", TuningLoad::rentals),
        new AutoTuneBenchmark("auto-search", TuningLoad::search));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    TuningLoad load = loads.apply(quick);
    try (Terminal byHand = open("by-hand");
        Terminal tuned = open("tuned")) {
      load.loader().load(byHand);
      byHand.define(load.chosen());
      load.loader().load(tuned);
      Operation reference = load.client().on(byHand);
      Operation own = load.client().on(tuned);
      tuned.connection().setAutoCommit(true);
      var unused = tuned.update("ALTER SYSTEM SET auto_tune = on");
      tuned.connection().setAutoCommit(false);
      Duration tuning = quick ? QUICK_TUNING : TUNING;
      double cpuShare = tune(own, reference, tuning);
      for (String[] row : tuned.rows("SELECT outcome, statement, reason FROM sys.decisions")) {
        bench.say(String.join(": ", row));
      }
      double[] shares = new double[ROUNDS];
      Duration round = tuning.dividedBy(100);
      for (int i = 0; i < ROUNDS; i++) {
        shares[i] = 100 * perSecond(own, round) / perSecond(reference, round);
      }
      String label = load.name() + ", ";
      return List.of(
          Measurement.of(
                  label + "throughput against indexes chosen by hand",
                  SqlEngines.PHENIX,
                  Summary.of(shares),
                  "%")
              .withGoal(Goal.atLeast(90)),
          Measurement.single(
                  label + "indexed columns against those chosen by hand",
                  SqlEngines.PHENIX,
                  indexedColumns(tuned) / indexedColumns(byHand),
                  "x")
              .withGoal(Goal.atMost(1.5)),
          Measurement.single(label + "tuning, of one core", SqlEngines.PHENIX, 100 * cpuShare, "%")
              .withGoal(Goal.atMost(5)));
    }
  }

  /** Both databases run the same transactions. Returns the tuner's share of one core. */
  private static double tune(Operation own, Operation reference, Duration time) throws Exception {
    long cpuBefore = tunerCpuNanos();
    long start = System.nanoTime();
    while (System.nanoTime() - start < time.toNanos()) {
      own.run();
      reference.run();
    }
    return (double) (tunerCpuNanos() - cpuBefore) / (System.nanoTime() - start);
  }

  private Terminal open(String role) throws SQLException {
    return new Terminal(
        new SqlEngine(SqlEngines.PHENIX, "jdbc:phenix:mem:" + name + "-" + role, List.of()));
  }

  static double perSecond(Operation operation, Duration time) throws Exception {
    long start = System.nanoTime();
    long count = 0;
    do {
      operation.run();
      count++;
    } while (System.nanoTime() - start < time.toNanos());
    return count * 1e9 / (System.nanoTime() - start);
  }

  private static double indexedColumns(Terminal terminal) throws SQLException {
    return Double.parseDouble(
        terminal.row("SELECT COUNT(*) FROM sys.index_columns WHERE non_unique")[0]);
  }

  private static long tunerCpuNanos() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("phenix-tuning"))
        .mapToLong(
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
        .sum();
  }
}
