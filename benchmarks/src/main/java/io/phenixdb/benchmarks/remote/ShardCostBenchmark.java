package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.remote.ShardWork.Kind;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ObjLongConsumer;

/**
 * The CPU time of a transaction on all nodes of a cluster together, beside that on one server. 32
 * clients of pgbench use the PostgreSQL port of one node.
 */
public final class ShardCostBenchmark implements Benchmark {
  private static final int WARM_UP_ROUNDS = 4;
  private static final int ROUND_SECONDS = 5;
  private static final int CLIENTS = 32;
  private static final int MANY_SHARDS = 24;
  private static final int MEASURED_SECONDS = 10;

  /** With the measurements before and after them, these rounds last over ten minutes. */
  private static final int LOAD_ROUNDS = 14;

  /**
   * A table's key index moves to files once, at about seven million rows on a node, and that costs
   * seconds. A fixed time would include it by chance, so every layout loads the same rows.
   */
  private static final int MEASURED_COPY_ROWS = 16_000_000;

  private static final int QUICK_COPY_ROWS = 100_000;

  private static final String SERVER = "1 node";
  private static final String SMALL = "3 nodes";
  private static final String WARM = "3 nodes, warm";
  private static final String SPREAD = "3 nodes with spread leaders";
  private static final String DENSE = "3 nodes with 24 shards";
  private static final String LARGE = "5 nodes";
  private static final String LARGE_WARM = "5 nodes, warm";

  @Override
  public String name() {
    return "cost";
  }

  /** Whether this machine has what the benchmark needs. */
  public static boolean canRun() {
    return Pgbench.isInstalled() && ServerCpu.isAvailable();
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (!canRun()) {
      bench.say("cost is left out: it needs pgbench and Linux");
      return List.of();
    }
    Run run = new Run(bench);
    if (bench.wants(SERVER)) {
      run.oneServer();
    }
    if (bench.wants(SMALL)) {
      run.threeNodes();
    }
    if (bench.wants(SPREAD) && !bench.scale().isQuick()) {
      run.spreadLeaders();
    }
    if (bench.wants(DENSE) && !bench.scale().isQuick()) {
      run.manyShards();
    }
    if (bench.wants(LARGE) && !bench.scale().isQuick()) {
      run.fiveNodes();
    }
    for (Kind kind : Kind.values()) {
      run.compare(kind, SMALL, SERVER, kind.goal);
      run.compare(kind, WARM, SERVER, kind.goal);
      run.compare(kind, SPREAD, SERVER, kind.goal);
      run.compare(kind, DENSE, SMALL, Goal.atMost(1.25));
      run.compare(kind, LARGE, SMALL, Goal.atMost(2));
      run.compare(kind, LARGE_WARM, WARM, Goal.atMost(2));
    }
    return run.figures;
  }

  private static final class Run {
    private final Workbench bench;
    private final boolean quick;
    private final List<Measurement> figures = new ArrayList<>();

    /** Microseconds, by layout. */
    private final Map<String, Map<Kind, Double>> costs = new HashMap<>();

    Run(Workbench bench) {
      this.bench = bench;
      this.quick = bench.scale().isQuick();
    }

    void oneServer() throws Exception {
      try (DatabaseServer server =
              ServerProcess.phenixForPostgres(bench.newDirectory("cost"), PgbenchCluster.FLAGS);
          ShardWork work = new ShardWork(server, bench, false)) {
        load(work, WARM_UP_ROUNDS);
        measure(SERVER, work);
      }
    }

    void threeNodes() throws Exception {
      try (PgbenchCluster cluster = PgbenchCluster.start(bench, 3, 3, null);
          ShardWork work = new ShardWork(cluster.server(), bench, true)) {
        load(work, WARM_UP_ROUNDS);
        long before = cluster.elections();
        measure(SMALL, work);
        if (!quick && bench.wants(WARM)) {
          load(work, LOAD_ROUNDS);
          measure(WARM, work);
          figures.add(
              Measurement.single(
                      "elections in ten minutes at full load",
                      SMALL,
                      (double) (cluster.elections() - before),
                      "")
                  .withGoal(Goal.atMost(0)));
        }
      }
    }

    /** The cost that remains where clients use all nodes, and cannot attract the leaders. */
    void spreadLeaders() throws Exception {
      try (PgbenchCluster cluster = PgbenchCluster.start(bench, 3, 3, null);
          ShardWork work = new ShardWork(cluster.server(), bench, true)) {
        work.keepLeadersSpread();
        load(work, WARM_UP_ROUNDS);
        measure(SPREAD, work);
      }
    }

    void manyShards() throws Exception {
      try (PgbenchCluster cluster = PgbenchCluster.start(bench, 3, MANY_SHARDS, null);
          ShardWork work = new ShardWork(cluster.server(), bench, true)) {
        load(work, WARM_UP_ROUNDS);
        measure(DENSE, work);
      }
    }

    void fiveNodes() throws Exception {
      try (PgbenchCluster cluster = PgbenchCluster.start(bench, 5, MANY_SHARDS, null);
          ShardWork work = new ShardWork(cluster.server(), bench, true)) {
        load(work, WARM_UP_ROUNDS);
        measure(LARGE, work);
        if (bench.wants(LARGE_WARM)) {
          load(work, LOAD_ROUNDS);
          measure(LARGE_WARM, work);
        }
      }
    }

    private void load(ShardWork work, int rounds) throws Exception {
      for (int round = 0; !quick && round < rounds; round++) {
        for (Kind kind : Kind.values()) {
          var _ = work.run(kind, CLIENTS, ROUND_SECONDS);
        }
      }
    }

    /** {@code COPY} comes last, because its checkpoints go on after it. */
    private void measure(String layout, ShardWork work) throws Exception {
      for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.COPY))) {
        measure(layout, work, kind, () -> work.run(kind, CLIENTS, quick ? 1 : MEASURED_SECONDS));
      }
      figures.add(Measurement.single("recall of the vector search", layout, work.recall(), ""));
      work.startCopyTable();
      measure(
          layout,
          work,
          Kind.COPY,
          () -> work.copyUpTo(quick ? QUICK_COPY_ROWS : MEASURED_COPY_ROWS));
      work.verify();
    }

    private void measure(String layout, ShardWork work, Kind kind, Callable<Long> transactions)
        throws Exception {
      long entriesBefore = work.entries();
      ServerCounts earlier = ServerCounts.now();
      ServerCpu cpu = new ServerCpu();
      long before = cpu.micros();
      long start = System.nanoTime();
      long count = transactions.call();
      double seconds = (System.nanoTime() - start) / 1e9;
      double micros = (double) (cpu.micros() - before) / count;
      bench.say(String.format(Locale.ROOT, "%s, %s: %.0f us", layout, kind.title, micros));
      costs.computeIfAbsent(layout, _ -> new EnumMap<>(Kind.class)).put(kind, micros);
      figures.add(Measurement.single(kind.title + ", CPU", layout, micros, "us"));
      figures.add(Measurement.single(kind.title, layout, count / seconds, "1/s"));
      ServerCounts later = ServerCounts.now();
      ObjLongConsumer<String> each =
          (what, total) ->
              figures.add(
                  Measurement.single(kind.title + ", " + what, layout, (double) total / count, ""));
      each.accept("writes to sockets and files", later.writes() - earlier.writes());
      each.accept("Raft entries", work.entries() - entriesBefore);
      each.accept("disk flushes", later.flushes() - earlier.flushes());
      each.accept("thread switches", later.switchesSince(earlier));
    }

    void compare(Kind kind, String layout, String base, Goal goal) {
      if (costs.getOrDefault(layout, Map.of()).get(kind) instanceof Double cost
          && costs.getOrDefault(base, Map.of()).get(kind) instanceof Double unit) {
        figures.add(
            Measurement.single(kind.title + ", ratio", layout + " / " + base, cost / unit, "x")
                .withGoal(goal));
      }
    }
  }
}
