package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A workload on a database that tunes itself, against one with indexes chosen by hand. Both run the
 * same transactions.
 */
public final class AutoTuneBenchmark implements Benchmark {
  private static final Duration TUNING = Duration.ofSeconds(30);
  private static final Duration QUICK_TUNING = Duration.ofSeconds(4);
  private static final int ROUNDS = 61;
  private static final int UNTUNED_ROUNDS = 11;

  private final String name;
  private final Function<Workbench, TuningLoad> loads;

  private AutoTuneBenchmark(String name, Function<Workbench, TuningLoad> loads) {
    this.name = name;
    this.loads = loads;
  }

  /** The benchmarks of all workloads, and that of the cost of statistics. */
  public static List<Benchmark> all() {
    return List.of(
        new StatisticsCostBenchmark(),
        new AutoTuneBenchmark("auto-tpcc", bench -> TuningLoad.tpcc(bench.scale().isQuick())),
        new AutoTuneBenchmark("auto-rentals", AutoTuneBenchmark::rentals),
        new AutoTuneBenchmark("auto-search", bench -> TuningLoad.search(bench.scale().isQuick())),
        new AutoTuneBenchmark("auto-shift", bench -> TuningLoad.shift(bench.scale().isQuick())),
        new PlantedIndexBenchmark());
  }

  private static TuningLoad rentals(Workbench bench) {
    Path data = bench.data();
    return data == null ? TuningLoad.rentals(bench.scale().isQuick()) : Sakila.load(data);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    TuningLoad load = loads.apply(bench);
    Duration tuning = bench.scale().isQuick() ? QUICK_TUNING : TUNING;
    Duration turn = tuning.dividedBy(300);
    try (TunedDatabase byHand = TunedDatabase.open(name + "-by-hand");
        TunedDatabase tuned = TunedDatabase.open(name + "-tuned")) {
      byHand.terminal().define(load.loader().load(byHand));
      var unused = load.loader().load(tuned);
      Operation reference = load.client().on(byHand.terminal());
      Operation own = load.client().on(tuned.terminal());
      int warmUps = Pairs.together(own, reference, tuning.dividedBy(8));
      Summary untuned = Pairs.percentOf(own, reference, UNTUNED_ROUNDS, turn);
      long cpuBefore = tunerCpuNanos();
      long start = System.nanoTime();
      if (load.earlier() instanceof TuningLoad.Client earlier) {
        tuneForEarlier(tuned, earlier, bench);
      }
      tuned.set("auto_tune = on");
      int transactions = Pairs.together(own, reference, tuning);
      double cpuShare = (double) (tunerCpuNanos() - cpuBefore) / (System.nanoTime() - start);
      bench.say(warmUps + " transactions ran before tuning, and " + transactions + " during it");
      tuned.tellDecisions(bench);
      Summary share = Pairs.percentOf(own, reference, ROUNDS, turn);
      double space = tuned.indexBytes() / byHand.indexBytes();
      return List.of(
          line(load, "throughput before tuning, of indexes chosen by hand", untuned, "%"),
          line(load, "throughput after tuning", share, "%").withGoal(Goal.atLeast(90)),
          line(load, "bytes of indexes", Summary.of(space), "x").withGoal(Goal.atMost(1.5)),
          line(load, "tuning, of one core", Summary.of(100 * cpuShare), "%")
              .withGoal(Goal.atMost(5)));
    }
  }

  private static void tuneForEarlier(
      TunedDatabase tuned, TuningLoad.Client earlier, Workbench bench) throws Exception {
    // The warm-up has run the later workload, which the tuner must not know yet.
    var unused = tuned.rows("SELECT pg_stat_statements_reset()");
    tuned.set("auto_tune_retention = '10s'");
    tuned.set("auto_tune = on");
    boolean quick = bench.scale().isQuick();
    if (!tuned.runUntil(earlier.on(tuned.terminal()), "kept", quick ? QUICK_TUNING : TUNING)
        && !quick) {
      throw new IllegalStateException("no index was kept for the workload before the shift");
    }
  }

  private static Measurement line(TuningLoad load, String label, Summary value, String unit) {
    return Measurement.of(load.name() + ", " + label, SqlEngines.PHENIX, value, unit);
  }

  private static long tunerCpuNanos() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("phenix-tuning"))
        .mapToLong(
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
        .sum();
  }
}
