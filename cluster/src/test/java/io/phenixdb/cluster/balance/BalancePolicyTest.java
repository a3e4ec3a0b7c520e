package io.phenixdb.cluster.balance;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Drives the policy against a model of a cluster. */
class BalancePolicyTest {
  private final BalancePolicy policy = new BalancePolicy();
  private final List<NodeState> nodes = new ArrayList<>();
  private final List<ShardState> shards = new ArrayList<>();
  private final Map<String, String> settings = new HashMap<>();
  private long now;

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
  void oneHotKeyCausesOnlyTwoSplits() {
    start(5, 5, 4);
    load(0, new ShardState.Load(0.25, 0, 0, 1e6));
    IntStream.range(0, 20).forEach(_ -> after(60));
    assertEquals(6, shards.size());
  }

  @Test
  void fullNodesGetNoFurtherShard() {
    start(3, 3, ShardMap.MAX_SHARDS_PER_NODE);
    load(0, new ShardState.Load(0.5, 400L << 30, 0, 0));
    assertEquals(List.of(), after(60));
    assertEquals(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        assertThrows(DatabaseException.class, () -> BalancePolicy.place(state(), 1)).state());
  }

  private void start(int nodeCount, int zones, int shardCount) {
    nodes.clear();
    shards.clear();
    IntStream.range(0, nodeCount)
        .forEach(i -> nodes.add(new NodeState("n" + i, "z" + i % zones, true, true, false)));
    BalancePolicy.place(state(), shardCount).forEach(voters -> addShard(voters, 1.0 / shardCount));
  }

  private void addShard(List<String> voters, double share) {
    shards.add(
        new ShardState(
            shards.size() + 1,
            voters.getFirst(),
            voters,
            List.of(),
            Set.of(),
            new ShardState.Load(share, 0, 0, 0)));
  }

  private void load(int index, ShardState.Load load) {
    ShardState old = shards.get(index);
    shards.set(
        index,
        new ShardState(old.shard(), old.leader(), old.voters(), old.listeners(), Set.of(), load));
  }

  private ClusterState state() {
    return new ClusterState(nodes, shards, settings, true);
  }

  private int count(Predicate<ShardState> condition) {
    return (int) shards.stream().filter(condition).count();
  }

  private void assertSpread() {
    for (ShardState shard : shards) {
      assertEquals(3, shard.voters().size());
      assertEquals(
          3,
          nodes.stream()
              .filter(node -> shard.has(node.id()))
              .map(NodeState::zone)
              .distinct()
              .count());
    }
  }

  private List<Step> after(int seconds) {
    List<Step> steps = settle();
    now += seconds * 1000L;
    steps.addAll(settle());
    return steps;
  }

  private List<Step> settle() {
    List<Step> steps = new ArrayList<>();
    while (policy.next(state(), now) instanceof Step step) {
      steps.add(step);
      assertTrue(steps.size() < 1000, step::toString);
      apply(step);
    }
    return steps;
  }

  /** A split halves the bytes and leaves all writes where they are. */
  private void apply(Step step) {
    ShardState old = shards.get(step.shard() - 1);
    ShardState.Load load = old.load();
    List<String> voters = new ArrayList<>(Occupancy.without(old.voters(), step.from()));
    List<String> listeners = new ArrayList<>(Occupancy.without(old.listeners(), step.from()));
    String leader = old.leader();
    switch (step.action()) {
      case MOVE_REPLICA, ADD_VOTER -> voters.add(requireNonNull(step.to()));
      case ADD_LISTENER -> listeners.add(requireNonNull(step.to()));
      case DROP_REPLICA -> {}
      case MOVE_LEADER -> {
        voters = old.voters();
        leader = step.to();
      }
      case SPLIT -> {
        load =
            new ShardState.Load(load.ringShare() / 2, load.bytes() / 2, 0, load.writesPerSecond());
        addShard(BalancePolicy.place(state(), 1).getFirst(), 0);
        load(shards.size() - 1, new ShardState.Load(load.ringShare(), load.bytes(), 0, 0));
      }
    }
    shards.set(
        step.shard() - 1,
        new ShardState(
            old.shard(),
            voters.contains(leader) ? leader : voters.getFirst(),
            voters,
            listeners,
            Set.of(),
            load));
  }
}
