package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The CPU time of an idle node with 32 replicas, in a cluster of three. */
public final class ShardIdleBenchmark implements Benchmark {
  private static final int NODES = 3;
  private static final int REPLICAS = 32;
  private static final Duration SETTLING = Duration.ofSeconds(100);
  private static final Duration MEASURED = Duration.ofSeconds(20);

  @Override
  public String name() {
    return "idle";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (bench.scale().isQuick() || !ServerCpu.isAvailable()) {
      bench.say("idle is left out: it needs a full run and Linux");
      return List.of();
    }
    try (var _ = PgbenchCluster.start(bench, NODES, REPLICAS - 1, null)) {
      Thread.sleep(SETTLING);
      ServerCpu cpu = new ServerCpu();
      long before = cpu.micros();
      Thread.sleep(MEASURED);
      double percent =
          100.0 * (cpu.micros() - before) / TimeUnit.MICROSECONDS.convert(MEASURED) / NODES;
      return List.of(
          Measurement.single("share of a core", "32 replicas", percent, "%")
              .withGoal(Goal.atMost(5)));
    }
  }
}
