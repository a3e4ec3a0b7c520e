package io.phenixdb.cluster.balance;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ReshardingTest extends ClusterModel {
  @Test
  void anyNumberOfShardsIsLeveledAfterANodeIsAdded() {
    for (int nodeCount = 1; nodeCount <= 9; nodeCount++) {
      for (int shardCount = 1; shardCount <= 9 * nodeCount; shardCount++) {
        start(nodeCount, nodeCount, shardCount);
        settle();
        addNode();
        after(60);
        String label = shardCount + " shards of " + nodeCount + " nodes";
        assertLevel(label);
        assertTrue(shards.size() < shardCount + nodes.size(), label);
      }
    }
  }

  @Test
  void shardsThatWereSplitAreLeveledAfterNodesComeAndGo() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      int nodeCount = random.nextInt(3, 9);
      start(nodeCount, nodeCount, random.nextInt(1, 6 * nodeCount));
      for (int splits = random.nextInt(1, 5); splits > 0; splits--) {
        split(1 + random.nextInt(shards.size()));
      }
      settle();
      if (random.nextBoolean()) {
        IntStream.range(0, random.nextInt(1, 4)).forEach(_ -> addNode());
      } else {
        nodes.removeLast();
      }
      after(60);
      assertLevel("seed " + seed);
      assertEquals(List.of(), after(3_600), "seed " + seed);
    }
  }

  @Test
  void leadersAreLevelInUnequalZonesAndVotersOnceTheZonesAreEqual() {
    for (int shardCount = 1; shardCount <= 12; shardCount++) {
      start(3, 3, shardCount);
      for (int node = 3; node < 9; node++) {
        nodes.add(new NodeState("n" + node, "z" + node % 3, true, true, false));
        after(60);
        String label = shardCount + " shards, node " + node;
        assertEquals(0, deviation(LEADS, ShardState.Load::ringShare), 0.15, label);
        assertSpread();
      }
      assertLevel(shardCount + " shards");
    }
  }

  @Test
  void enoughShardsAreOnlyMadeEqual() {
    start(3, 3, 7);
    split(1);
    addNode();
    assertEquals(List.of(8), reshardingsAfter(60));
    assertEquals(0, deviation(LEADS, ShardState.Load::ringShare), 1e-9);
  }

  @Test
  void theShardsStayWhileTheNumberOfVotingNodesDoes() {
    start(3, 3, 4);
    split(1);
    nodes.add(new NodeState("read replica", "", false, true, false));
    assertEquals(List.of(), reshardingsAfter(3_600));
    addNode();
    nodes.removeFirst();
    assertEquals(List.of(), reshardingsAfter(3_600));
  }

  @Test
  void nodesThatAreAddedInARowCauseOneResharding() {
    start(3, 3, 3);
    addNode();
    assertEquals(List.of(), reshardingsAfter(59));
    addNode();
    assertEquals(List.of(), reshardingsAfter(59));
    assertEquals(List.of(5), reshardingsAfter(1));
  }

  @Test
  void itWaitsForAllNodesAndForMovingRows() {
    start(3, 3, 3);
    addNode();
    settle();
    NodeState first = nodes.set(0, new NodeState("n0", "z0", true, true, true));
    assertEquals(List.of(), reshardingsAfter(120));
    nodes.set(0, first);
    rowsAreMoving = true;
    assertEquals(List.of(), reshardingsAfter(120));
    rowsAreMoving = false;
    assertEquals(List.of(4), reshardingsAfter(0));
  }

  @Test
  void itCanBeTurnedOff() {
    start(3, 3, 3);
    settings.put("shard_reshard_seconds", "0");
    addNode();
    assertEquals(List.of(), reshardingsAfter(3_600));
  }

  @Test
  void aFailedAttemptIsRepeatedAfterTheWaitingTime() {
    start(3, 3, 3);
    addNode();
    settle();
    now += 60_000;
    Step step = requireNonNull(policy.next(state(), now));
    assertEquals(
        "node n3 has 0 % of the mean traffic, and 4 nodes need 4 equal shards", step.reason());
    policy.failed(step, now);
    assertEquals(List.of(), reshardingsAfter(59));
    assertEquals(List.of(4), reshardingsAfter(1));
  }

  @Test
  void itDoesNotAlternateWithTheSplitsOfAHotKey() {
    start(3, 3, 3);
    load(0, new ShardState.Load(1 / 3.0, 0, 0, 1e6));
    addNode();
    assertEquals(1, IntStream.range(0, 60).map(_ -> reshardingsAfter(60).size()).sum());
  }

  @Test
  void fullNodesGetNoFurtherShard() {
    start(3, 3, ShardMap.MAX_GROUPS_PER_NODE);
    IntStream.range(3, 10).forEach(i -> nodes.add(new NodeState("n" + i, "z0", true, true, false)));
    assertEquals(List.of(), reshardingsAfter(3_600));
  }

  private void addNode() {
    nodes.add(new NodeState("n" + nodes.size(), "", true, true, false));
  }

  private void split(int shard) {
    apply(new Step(Step.Action.SPLIT, shard, null, null, "SPLIT SHARD"));
  }

  /** The numbers of shards that the policy asks for until some time has passed. */
  private List<Integer> reshardingsAfter(int seconds) {
    return after(seconds).stream()
        .filter(step -> step.action() == Step.Action.RESHARD)
        .map(Step::shard)
        .toList();
  }

  private void assertLevel(String label) {
    assertEquals(0, deviation(LEADS, ShardState.Load::ringShare), 0.15, label);
    assertEquals(0, deviation(ShardState::has, ShardState.Load::ringShare), 0.15, label);
  }

  /** The layout that the cluster's own shards would have, chosen for some nodes. */
  private void share(int shardCount, int plannedNodes) {
    sharing =
        ShardLayout.NONE.spreading(
            ShardMap.NONE.adding(shardCount), new ShardLayout.Target(shards.size(), plannedNodes));
  }

  private @Nullable Step nextAfterAMinute() {
    while (policy.next(state(), now) instanceof Step step) {
      apply(step);
    }
    now += 60_000;
    return policy.next(state(), now);
  }

  @Test
  void shardsWithGroupsOfTheirOwnAreRegroupedOnceAllNodesAreUpgraded() {
    start(3, 3, 24);
    assertNull(nextAfterAMinute());
    sharing = ShardLayout.NONE.spreading(ShardMap.NONE.adding(24), null);
    assertEquals(
        new Step(Step.Action.REGROUP, 3, null, null, "3 nodes need 3 groups instead of 24"),
        policy.next(state(), now));
    settings.put("shard_groups", "24");
    assertNull(policy.next(state(), now));
  }

  @Test
  void aNewNodeGetsAGroupAndMoreShardsOnlyIfThoseAreFew() {
    start(3, 3, 3);
    share(24, 3);
    addNode();
    assertEquals(Step.Action.REGROUP, requireNonNull(nextAfterAMinute()).action());
    share(6, 3);
    Step step = requireNonNull(policy.next(state(), now));
    assertEquals(List.of(Step.Action.RESHARD, 8), List.of(step.action(), step.shard()));
  }

  @Test
  void aGroupThatWasSplitOffStaysWhileTheNodesDo() {
    start(3, 3, 4);
    share(24, 3);
    assertNull(nextAfterAMinute());
  }
}
