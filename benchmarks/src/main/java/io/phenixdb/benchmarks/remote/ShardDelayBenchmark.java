package io.phenixdb.benchmarks.remote;

import com.sun.management.OperatingSystemMXBean;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.remote.ShardWork.Kind;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.sqltests.network.Network;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether commits overlap: 64 clients beside one, with a delay on each link between three nodes.
 */
public final class ShardDelayBenchmark implements Benchmark {
  private static final Duration DELAY = Duration.ofMillis(1);
  private static final int NODES = 3;
  private static final int CLIENTS = 64;
  private static final int WARM_UP_SECONDS = 40;
  private static final int MEASURED_SECONDS = 8;

  @Override
  public String name() {
    return "delay";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (bench.scale().isQuick() || !Pgbench.isInstalled() || !Network.isPossible()) {
      bench.say("delay is left out: it needs a full run, pgbench and several loopback addresses");
      return List.of();
    }
    List<Measurement> figures = new ArrayList<>();
    try (Network network =
            new Network(bench.newDirectory("network"), LocalCluster.freePorts(NODES));
        PgbenchCluster cluster = PgbenchCluster.start(bench, NODES, NODES, network);
        ShardWork work = new ShardWork(cluster.server(), bench, true)) {
      network.delay(DELAY);
      for (Kind kind : List.of(Kind.UPDATE, Kind.TRANSFER)) {
        var _ = work.run(kind, CLIENTS, WARM_UP_SECONDS);
        figures.addAll(measure(kind, work));
      }
      work.verify();
    }
    return figures;
  }

  private static List<Measurement> measure(Kind kind, ShardWork work) throws Exception {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    double one = (double) work.run(kind, 1, MEASURED_SECONDS) / MEASURED_SECONDS;
    var _ = machine.getCpuLoad(); // The next call covers the time from here on.
    double many = (double) work.run(kind, CLIENTS, MEASURED_SECONDS) / MEASURED_SECONDS;
    return List.of(
        Measurement.single(kind.title, "1 client", one, "1/s"),
        Measurement.single(kind.title, "64 clients", many, "1/s"),
        Measurement.single(
            kind.title + ", cores busy", "64 clients", 100 * machine.getCpuLoad(), "%"),
        Measurement.single(kind.title + ", ratio", "64 clients / 1", many / one, "x")
            .withGoal(Goal.atLeast(10)));
  }
}
