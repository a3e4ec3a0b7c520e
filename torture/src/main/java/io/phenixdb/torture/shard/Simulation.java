package io.phenixdb.torture.shard;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;

/**
 * Calibrates the model, checks it against five real processes, and prints its predictions for 100
 * nodes. Stateless.
 */
public final class Simulation {
  static final int NODES = 100;
  static final int SHARDS = 800;
  static final long ROWS = 100_000_000_000L;
  static final int ROW_BYTES = 100;

  private static final int CLIENTS_PER_NODE = 64;
  private static final double TOLERANCE = 0.3;

  private Simulation() {}

  /**
   * Returns whether the model predicted the real throughput within 30 %.
   *
   * @param folder for the real nodes
   * @param length of the calibration
   */
  public static boolean run(Path folder, Duration length, long seed, PrintWriter out)
      throws Exception {
    Calibration.Result real = Calibration.run(folder, length);
    Costs costs = real.costs();
    out.printf(
        Locale.ROOT,
        "Measured CPU: client %.0f us, statement %.0f us, Raft entry %.0f us, call %.0f us, search %.0f us and two hops %.0f us a group, idle replica %.2f %% of a core. Sync: %.0f us.%n",
        costs.clientMicros(),
        costs.statementMicros(),
        costs.entryMicros(),
        costs.callMicros(),
        costs.searchMicros(),
        costs.hopsMicros(),
        100 * costs.idleCoresPerReplica(),
        costs.syncMicros());
    double predicted =
        new SimulatedTraffic(
                new SimulatedPlacement(Calibration.NODES, Calibration.SHARDS, 0),
                Hardware.local(real.usableCores()),
                costs,
                new SimulatedTraffic.Load(
                    Workload.MIXED, Calibration.CLIENTS, AccountClient.ROWS, seed))
            .run()
            .perSecond();
    double error = predicted / real.mixedPerSecond() - 1;
    boolean close = Math.abs(error) <= TOLERANCE;
    out.printf(
        Locale.ROOT,
        "Five processes, mixed: %.0f transactions/s measured, %.0f predicted (%+.0f %%).%n",
        real.mixedPerSecond(),
        predicted,
        100 * error);
    if (!close) {
      out.println(
          "The model misses by more than 30 %, so do not rely on the throughput below. Is the machine idle?");
    }
    out.printf(
        Locale.ROOT,
        "%nSimulated: %d nodes, %d shards in %d groups, %,d rows.%n",
        NODES,
        SHARDS,
        largeCluster().map().count(),
        ROWS);
    printTraffic(costs, seed, out);
    printRebalancing(out);
    out.flush();
    return close;
  }

  static SimulatedPlacement largeCluster() {
    return new SimulatedPlacement(NODES, SHARDS, ROWS * ROW_BYTES);
  }

  private static void printTraffic(Costs costs, long seed, PrintWriter out) {
    SimulatedPlacement placement = largeCluster();
    out.printf("%n| Workload | Transactions/s | Median ms | p99 ms |%n|---|---|---|---|%n");
    for (Workload workload : Workload.values()) {
      SimulatedTraffic.Outcome outcome =
          new SimulatedTraffic(
                  placement,
                  Hardware.DATA_CENTRE,
                  costs,
                  new SimulatedTraffic.Load(
                      workload, workload.fansOut() ? NODES : NODES * CLIENTS_PER_NODE, ROWS, seed))
              .run();
      out.printf(
          Locale.ROOT,
          "| %s | %,.0f | %.1f | %.1f |%n",
          workload.name().toLowerCase(Locale.ROOT),
          outcome.perSecond(),
          outcome.medianMillis(),
          outcome.p99Millis());
    }
  }

  private static void printRebalancing(PrintWriter out) {
    out.printf(
        "%n| Event | Unavailable groups | Replicas copied | Leaders moved | Minutes until level | Replicas a node |%n|---|---|---|---|---|---|%n");
    printEvent("A node is added", SimulatedPlacement::addNode, out);
    printEvent("A node is lost", cluster -> cluster.lose(node -> node.id().equals("node0")), out);
    printEvent(
        "A zone is lost",
        cluster -> cluster.lose(node -> node.zone().equals(SimulatedPlacement.zone(0))),
        out);
  }

  private static void printEvent(
      String name,
      Function<SimulatedPlacement, SimulatedPlacement.Rebalancing> event,
      PrintWriter out) {
    SimulatedPlacement cluster = largeCluster();
    SimulatedPlacement.Rebalancing work = event.apply(cluster);
    out.printf(
        Locale.ROOT,
        "| %s | %d | %d | %d | %d | %d to %d |%n",
        name,
        cluster.unavailableShards(),
        work.copies(),
        work.transfers(),
        work.time().toMinutes(),
        cluster.replicasPerNode().getMin(),
        cluster.replicasPerNode().getMax());
  }
}
