package io.phenixdb.torture.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the simulation against results that can be computed by hand. */
class SimulationTest {
  private static final Costs COSTS = new Costs(50, 100, 400, 40, 200, 30, 1000, 0);

  private static SimulatedTraffic.Outcome run(Hardware hardware, Workload workload, int clients) {
    return new SimulatedTraffic(
            new SimulatedPlacement(5, 10, 0),
            hardware,
            COSTS,
            new SimulatedTraffic.Load(workload, clients, 1_000_000, 1))
        .run();
  }

  @Test
  void busyCoresLimitTheReads() {
    assertEquals(
        2e6 / (50 + 100), run(new Hardware(2, true, 0, 0), Workload.READ, 16).perSecond(), 20);
  }

  @Test
  void aSearchCostsEveryGroup() {
    // The ceilings of the groups take a little more.
    assertEquals(
        2e6 / (50 + 100 + 5 * 200),
        run(new Hardware(2, true, 0, 0), Workload.SEARCH, 16).perSecond(),
        20);
  }

  @Test
  void aLoneUpdateTakesOneRequestAndOneRaftRound() {
    double micros = (50 + 250 + 100 + 200 + 250) + (200 + 250 + 100 + 1000 + 250);
    assertEquals(
        micros / 1000, run(Hardware.DATA_CENTRE, Workload.UPDATE, 1).medianMillis(), 0.001);
  }

  @Test
  @Tag("long")
  void contendedTransfersAllEndAndRepeatWithTheirSeed() {
    assertEquals(
        run(Hardware.DATA_CENTRE, Workload.TRANSFER, 200),
        run(Hardware.DATA_CENTRE, Workload.TRANSFER, 200));
  }

  @Test
  void shardsSurviveTheLossOfOneZoneButNotOfTwo() {
    SimulatedPlacement cluster = new SimulatedPlacement(6, 12, 0);
    assertEquals(6, cluster.lose(node -> node.zone().equals("zone0")).copies());
    assertEquals(0, cluster.unavailableShards());
    cluster = new SimulatedPlacement(6, 12, 0);
    assertEquals(0, cluster.lose(node -> !node.zone().equals("zone0")).copies());
    assertEquals(6, cluster.unavailableShards());
  }

  @Test
  @Tag("long")
  void theLargeClusterCopiesOnlyTheShareOfANewNode() {
    SimulatedPlacement cluster = Simulation.largeCluster();
    int share = 3 * cluster.map().count() / (Simulation.NODES + 1);
    int copies = cluster.addNode().copies();
    assertEquals(share, copies, 0.3 * share);
    assertEquals(share, cluster.replicasPerNode().getMin());
  }
}
