package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs pgbench on both servers, with durable commits on the same disk. The runs alternate, so that
 * background load affects both.
 */
public final class PgbenchBenchmark implements Benchmark {
  private static final int TURNS = 5;
  private static final int SECONDS = 4;

  /** A load, as options tell it. */
  private record Load(String name, String... options) {}

  private static final List<Load> LOADS =
      List.of(
          new Load("read only, 1 client", "-S", "-M", "prepared"),
          new Load("read only, 8 clients", "-S", "-M", "prepared", "-c", "8", "-j", "2"),
          new Load("simple update, 1 client", "-N"),
          new Load("simple update, 8 clients", "-N", "-c", "8", "-j", "2"),
          new Load("TPC-B, 1 client", "-M", "prepared"),
          new Load("TPC-B, 8 clients", "-M", "prepared", "-c", "8", "-j", "2"));

  @Override
  public String name() {
    return "pgbench";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (!Pgbench.isInstalled()) {
      bench.say("pgbench is left out: PostgreSQL is not installed");
      return List.of();
    }
    try (DatabaseServer own = DatabaseServer.phenixForPostgres(bench.newDirectory("pgbench"));
        DatabaseServer peer = bench.peers() ? PostgresServer.start() : null) {
      boolean quick = bench.scale().isQuick();
      for (DatabaseServer server : servers(own, peer)) {
        var _ = Pgbench.run(server, List.of("-i", "-q", "-s", quick ? "1" : "10"));
      }
      List<Measurement> measurements = new ArrayList<>();
      for (Load load : quick ? LOADS.subList(0, 1) : LOADS) {
        bench.say(load.name());
        measure(load, own, peer, quick ? 1 : TURNS, measurements);
      }
      return measurements;
    }
  }

  private static List<DatabaseServer> servers(DatabaseServer own, @Nullable DatabaseServer peer) {
    return peer == null ? List.of(own) : List.of(own, peer);
  }

  private static void measure(
      Load load,
      DatabaseServer own,
      @Nullable DatabaseServer peer,
      int turns,
      List<Measurement> measurements)
      throws IOException, InterruptedException {
    List<DatabaseServer> servers = servers(own, peer);
    double[][] speeds = new double[servers.size()][turns];
    for (int turn = 0; turn < turns; turn++) {
      for (int i = 0; i < speeds.length; i++) {
        speeds[i][turn] = speed(servers.get(i), load, turns == 1 ? 1 : SECONDS);
      }
    }
    for (int i = 0; i < speeds.length; i++) {
      measurements.add(
          Measurement.single(load.name(), servers.get(i).name(), median(speeds[i]), "1/s"));
    }
    if (peer != null) {
      double ratio = median(speeds[0]) / median(speeds[1]);
      measurements.add(
          Measurement.single(load.name() + ", ratio", "PhenixDB to PostgreSQL", ratio, "")
              .withGoal(Goal.atLeast(1)));
    }
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  private static double speed(DatabaseServer server, Load load, int seconds)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of(load.options()));
    options.addAll(List.of("-n", "-T", Integer.toString(seconds)));
    return Pgbench.run(server, options).transactionsPerSecond();
  }
}
