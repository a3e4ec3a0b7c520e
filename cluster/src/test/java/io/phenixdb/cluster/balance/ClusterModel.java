package io.phenixdb.cluster.balance;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.ShardLayout;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A model of a cluster that carries out the steps of a {@link BalancePolicy} in virtual time. */
abstract class ClusterModel {
  static final BiPredicate<ShardState, String> LEADS = (shard, node) -> node.equals(shard.leader());

  final BalancePolicy policy = new BalancePolicy();
  final List<NodeState> nodes = new ArrayList<>();
  final List<ShardState> shards = new ArrayList<>();
  final Map<String, String> settings = new HashMap<>();
  final Map<Integer, ClientLoad> clients = new HashMap<>();
  boolean rowsAreMoving;
  @Nullable ShardLayout sharing;
  long now;

  void start(int nodeCount, int zones, int shardCount) {
    nodes.clear();
    shards.clear();
    planFor(nodeCount);
    IntStream.range(0, nodeCount)
        .forEach(i -> nodes.add(new NodeState("n" + i, "z" + i % zones, true, true, false)));
    BalancePolicy.place(state(), shardCount).forEach(voters -> addShard(voters, 1.0 / shardCount));
  }

  /** Each of four nodes leads two shards. Those of n0, 1 and 5, are half as wide as the others. */
  void startWithNarrowShardsOnOneLeader() {
    start(4, 4, 0);
    for (int i = 0; i < 8; i++) {
      int third = i < 4 ? 2 : 3;
      addShard(
          List.of("n" + i % 4, "n" + (i + 1) % 4, "n" + (i + third) % 4),
          i % 4 == 0 ? 1 / 14.0 : 1 / 7.0);
    }
  }

  /** The greatest deviation of a node's load from the mean, as a part of the mean. */
  double deviation(
      BiPredicate<ShardState, String> holds, ToDoubleFunction<ShardState.Load> weight) {
    DoubleSummaryStatistics loads =
        nodes.stream()
            .mapToDouble(node ->
                shards.stream()
                    .filter(shard -> holds.test(shard, node.id()))
                    .map(ShardState::load)
                    .mapToDouble(weight)
                    .sum())
            .summaryStatistics();
    double mean = loads.getAverage();
    return Math.max(loads.getMax() - mean, mean - loads.getMin()) / mean;
  }

  void addShard(List<String> voters, double share) {
    shards.add(
        new ShardState(
            shards.size() + 1,
            voters.getFirst(),
            voters,
            List.of(),
            Set.of(),
            new ShardState.Load(share, 0, 0, 0)));
  }

  void load(int index, ShardState.Load load) {
    ShardState old = shards.get(index);
    shards.set(
        index,
        new ShardState(old.shard(), old.leader(), old.voters(), old.listeners(), Set.of(), load));
  }

  ClusterState state() {
    return new ClusterState(nodes, shards, settings, rowsAreMoving, clients, sharing);
  }

  int count(Predicate<ShardState> condition) {
    return (int) shards.stream().filter(condition).count();
  }

  void assertSpread() {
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

  List<Step> after(int seconds) {
    List<Step> steps = settle();
    now += seconds * 1000L;
    steps.addAll(settle());
    return steps;
  }

  List<Step> settle() {
    List<Step> steps = new ArrayList<>();
    while (policy.next(state(), now) instanceof Step step) {
      steps.add(step);
      assertTrue(steps.size() < 1000, step::toString);
      apply(step);
    }
    return steps;
  }

  /** A split halves the bytes and leaves all writes where they are. */
  void apply(Step step) {
    if (step.action() == Step.Action.RESHARD) {
      reshard(step.shard());
    }
    ShardState old = shards.get(step.shard() - 1);
    ShardState.Load load = old.load();
    List<String> voters = new ArrayList<>(Occupancy.without(old.voters(), step.from()));
    List<String> listeners = new ArrayList<>(Occupancy.without(old.listeners(), step.from()));
    String leader = old.leader();
    switch (step.action()) {
      case MOVE_REPLICA, ADD_VOTER -> voters.add(requireNonNull(step.to()));
      case ADD_LISTENER -> listeners.add(requireNonNull(step.to()));
      case DROP_REPLICA, RESHARD, REGROUP -> {}
      case MOVE_LEADER, FOLLOW_CLIENTS -> {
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

  /** Divides the bytes equally and leaves all requests where they are. */
  private void reshard(int count) {
    long bytes = shards.stream().mapToLong(shard -> shard.load().bytes()).sum();
    BalancePolicy.place(state(), count - shards.size()).forEach(voters -> addShard(voters, 0));
    for (int i = 0; i < count; i++) {
      ShardState.Load old = shards.get(i).load();
      load(
          i,
          new ShardState.Load(
              1.0 / count, bytes / count, old.readsPerSecond(), old.writesPerSecond()));
    }
    planFor(state().votingNodes());
  }

  private void planFor(int nodeCount) {
    settings.put("shard_planned_nodes", Integer.toString(nodeCount));
  }
}
