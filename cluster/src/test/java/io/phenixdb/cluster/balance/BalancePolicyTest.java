package io.phenixdb.cluster.balance;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BalancePolicyTest extends ClusterModel {
  @Test
  void aNewNodeGetsItsShareWithTheFewestMoves() {
    start(99, 3, 800);
    settle();
    assertSpread();
    nodes.add(new NodeState("new", "z0", true, true, false));
    List<Step> moves =
        settle().stream().filter(step -> step.action() == Step.Action.MOVE_REPLICA).toList();
    assertEquals(800 / 34, moves.size());
    assertTrue(moves.stream().allMatch(step -> "new".equals(step.to())));
    assertSpread();
    for (NodeState node : nodes) {
      assertEquals(24, count(shard -> shard.has(node.id())), 24 * 0.15);
      assertEquals(8, count(shard -> node.id().equals(shard.leader())), 8 * 0.15);
    }
  }

  @Test
  @Tag("long")
  void aNewNodeGetsItsShareOfTheLoadOfUnequalShards() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      int nodeCount = random.nextInt(3, 10);
      start(nodeCount, nodeCount, 8 * nodeCount);
      for (int i = 0; i < shards.size(); i++) {
        long bytes = random.nextLong(20L << 30, 60L << 30);
        load(i, new ShardState.Load(1.0 / shards.size(), bytes, random.nextInt(10_000, 30_000), 0));
      }
      after(3_600);
      nodes.add(new NodeState("new", "", true, true, false));
      long copies =
          settle().stream().filter(step -> step.action() == Step.Action.MOVE_REPLICA).count();
      assertTrue(copies <= 1.3 * 3 * shards.size() / nodes.size(), "seed " + seed + ": " + copies);
      assertEquals(0, deviation(ShardState::has, ShardState.Load::bytes), 0.15, "seed " + seed);
      assertEquals(0, deviation(LEADS, ShardState.Load::readsPerSecond), 0.15, "seed " + seed);
      assertSpread();
    }
  }

  @Test
  void anIdleClusterIsLeveledByTheHashRing() {
    startWithNarrowShardsOnOneLeader();
    assertEquals(
        List.of(
            "node n3 has 114 % of the mean traffic and node n0 has 57 %", "swapped for shard 4"),
        settle().stream().map(Step::reason).toList());
    assertEquals(1 / 7.0, deviation(LEADS, ShardState.Load::ringShare), 1e-9);
  }

  @Test
  void swapsWaitForMovingRowsAndForHeldShards() {
    startWithNarrowShardsOnOneLeader();
    rowsAreMoving = true;
    assertEquals(List.of(), settle());
    rowsAreMoving = false;
    policy.hold(1, now);
    policy.hold(5, now);
    assertEquals(List.of(), after(599));
    assertEquals(2, after(1).size());
  }

  @Test
  void leadersWithLongTransactionsAreSparedButNotForEver() {
    start(3, 3, 6);
    settle();
    nodes.add(new NodeState("new", "", true, true, false));
    List<String> leaders = shards.stream().map(ShardState::leader).toList();
    shards.forEach(shard -> assertTrue(spare(shard.shard())));
    assertFalse(spare(1), "a step in spite of the hold is a repair");
    assertEquals(
        List.of(),
        after(0).stream().filter(step -> step.action() == Step.Action.MOVE_LEADER).toList());
    assertEquals(leaders, shards.stream().map(ShardState::leader).toList());
    after(600);
    assertFalse(spare(1));
    assertTrue(count(shard -> "new".equals(shard.leader())) > 0);
  }

  private boolean spare(int shard) {
    return policy.spare(new Step(Step.Action.MOVE_LEADER, shard, "n0", "new", ""), now);
  }

  @Test
  void regroupingWaitsForLongTransactionsButNotForEver() {
    Step regroup = new Step(Step.Action.REGROUP, 5, null, null, "");
    assertTrue(policy.spare(regroup, now));
    assertTrue(policy.spare(regroup, now + 1_000));
    assertTrue(policy.spare(regroup, now + 599_000));
    assertFalse(policy.spare(regroup, now + 600_000));
  }

  @Test
  void aNewNodeGetsFollowersOfShardsWhoseLeadersAreHeld() {
    start(3, 3, 4);
    settle();
    List<String> leaders = shards.stream().map(ShardState::leader).toList();
    shards.forEach(shard -> policy.holdLeader(shard.shard(), now));
    nodes.add(new NodeState("new", "", true, true, false));
    settle();
    assertEquals(3, count(shard -> shard.has("new")));
    assertEquals(leaders, shards.stream().map(ShardState::leader).toList());
  }

  @Test
  void aSwapThatFailedIsNeitherCompletedNorRepeatedSoon() {
    startWithNarrowShardsOnOneLeader();
    policy.failed(requireNonNull(policy.next(state(), now)), now);
    assertEquals(List.of(), after(299));
    assertEquals(2, after(1).size());
  }

  @Test
  void aSwapIsNotCompletedOnANodeThatWentDown() {
    startWithNarrowShardsOnOneLeader();
    apply(requireNonNull(policy.next(state(), now)));
    nodes.set(3, new NodeState("n3", "z3", true, false, false));
    assertTrue(settle().stream().noneMatch(step -> "n3".equals(step.to())));
  }

  @Test
  void noisyTrafficMovesNoLeader() {
    start(4, 4, 16);
    settle();
    Random random = new Random(1);
    for (int round = 0; round < 720; round++) {
      for (int i = 0; i < shards.size(); i++) {
        load(i, new ShardState.Load(1 / 16.0, 0, random.nextInt(10_000, 30_000), 0));
      }
      assertEquals(List.of(), after(5));
    }
  }

  @Test
  void anyPlacementSettlesWithThreeVotersInThreeZones() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      start(random.nextInt(4, 12), random.nextInt(3, 6), 0);
      List<String> ids = new ArrayList<>(nodes.stream().map(NodeState::id).toList());
      ids.add("gone");
      for (int i = random.nextInt(1, 20); i > 0; i--) {
        Collections.shuffle(ids, random);
        addShard(ids.subList(0, random.nextInt(1, 5)), 0.1);
      }
      settle();
      assertEquals(0, count(shard -> shard.has("gone")), "seed " + seed);
      assertSpread();
    }
  }

  @Test
  void aNodeIsReplacedOnlyIfItStaysDown() {
    start(4, 4, 1);
    nodes.set(1, new NodeState("n1", "z1", true, false, false));
    assertEquals(List.of(), after(299));
    nodes.set(1, new NodeState("n1", "z1", true, true, false));
    settle();
    nodes.set(1, new NodeState("n1", "z1", true, false, false));
    assertEquals(List.of(), after(299));
    assertEquals(1, after(1).size());
    assertEquals(List.of("n0", "n2", "n3"), shards.getFirst().voters());
  }

  @Test
  void aTargetThatFailedIsPassedOver() {
    start(5, 5, 1);
    nodes.remove(1);
    Step first = requireNonNull(policy.next(state(), now));
    policy.failed(first, now);
    assertNotEquals(first.to(), after(5).getFirst().to());
  }

  @Test
  void aDrainedNodeLeadsNothingUnlessBalancingIsOff() {
    start(3, 3, 6);
    nodes.set(0, new NodeState("n0", "z0", true, true, true));
    settings.put("shard_balancing", "off");
    assertEquals(List.of(), settle());
    settings.clear();
    settle();
    assertEquals(0, count(shard -> "n0".equals(shard.leader())));
  }

  @Test
  void readsAddListenersUpToMaxCopiesAndQuietRemovesThem() {
    start(12, 3, 1);
    load(0, new ShardState.Load(1, 0, 1e6, 0));
    assertEquals(List.of(), after(9));
    after(1);
    assertEquals(10, shards.getFirst().members().size());
    settings.put("max_copies", "5");
    settle();
    load(0, new ShardState.Load(1, 0, 0, 0));
    after(599);
    assertEquals(5, shards.getFirst().members().size());
    after(1);
    assertEquals(3, shards.getFirst().members().size());
  }

  @Test
  void aLargeShardIsSplitUntilItsPartsFit() {
    start(3, 3, 1);
    load(0, new ShardState.Load(1, 400L << 30, 0, 0));
    IntStream.range(0, 20).forEach(_ -> after(60));
    assertEquals(8, shards.size());
  }

  @Test
  void evenWritesSplitShardsOnlyUntilEveryNodeHasOne() {
    start(3, 3, 3);
    IntStream.range(0, 3).forEach(i -> load(i, new ShardState.Load(1 / 3.0, 0, 0, 1e6)));
    assertEquals(List.of(), after(3_600));
    start(3, 3, 2);
    IntStream.range(0, 2).forEach(i -> load(i, new ShardState.Load(0.5, 0, 0, 1e6)));
    after(60);
    assertEquals(3, shards.size());
  }

  @Test
  void oneHotKeyCausesOnlyTwoSplits() {
    start(5, 5, 4);
    load(0, new ShardState.Load(0.25, 0, 0, 1e6));
    IntStream.range(0, 20).forEach(_ -> after(60));
    assertEquals(6, shards.size());
  }

  @Test
  void fullNodesGetNoFurtherShard() {
    start(3, 3, ShardMap.MAX_GROUPS_PER_NODE);
    load(0, new ShardState.Load(0.5, 400L << 30, 0, 0));
    after(60);
    assertEquals(ShardMap.MAX_GROUPS_PER_NODE, shards.size());
    assertEquals(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        assertThrows(DatabaseException.class, () -> BalancePolicy.place(state(), 1)).state());
  }
}
