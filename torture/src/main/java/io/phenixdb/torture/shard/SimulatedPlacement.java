package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.BalancePolicy;
import io.phenixdb.cluster.balance.ClusterState;
import io.phenixdb.cluster.balance.NodeState;
import io.phenixdb.cluster.balance.ShardState;
import io.phenixdb.cluster.balance.Step;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in three zones, whose groups of shards the real {@link BalancePolicy} places and moves in
 * virtual time. Confined to one thread.
 */
final class SimulatedPlacement {
  private static final int ZONES = 3;
  private static final long COPY_BYTES_PER_MILLI = 100_000;
  private static final long STEP_MILLIS = 1_000;
  private static final long LOOK_MILLIS = 5_000;

  /** The simulation does not model rows that move between shards. */
  private static final Map<String, String> FIXED_SHARDS =
      Map.of(ShardSetting.SHARD_RESHARD_SECONDS.label(), "0");

  private final BalancePolicy policy = new BalancePolicy();
  private final ShardMap map;
  private final List<NodeState> nodes = new ArrayList<>();
  private final List<ShardState> shards = new ArrayList<>();
  private long nowMillis;

  /** What the balancer did until it came to rest. */
  record Rebalancing(int copies, int transfers, Duration time) {}

  SimulatedPlacement(int nodeCount, int shardCount, long bytes) {
    this.map =
        ShardLayout.NONE
            .spreading(
                ShardMap.NONE.adding(shardCount),
                ShardLayout.Target.of(0, nodeCount, bytes, Map.of()))
            .groups();
    IntStream.range(0, nodeCount).forEach(_ -> join());
    for (List<String> voters : BalancePolicy.place(state(), map.count())) {
      double share = (double) map.positions(shards.size() + 1) / ShardMap.RING;
      ShardState.Load load = new ShardState.Load(share, Math.round(bytes * share), 0, 0);
      shards.add(
          new ShardState(shards.size() + 1, voters.getFirst(), voters, List.of(), Set.of(), load));
    }
    settle();
  }

  /** The zone of a node, counted from 0. */
  static String zone(int node) {
    return "zone" + node % ZONES;
  }

  /** The group of each position. */
  ShardMap map() {
    return map;
  }

  ClusterState state() {
    return new ClusterState(nodes, shards, FIXED_SHARDS, false, Map.of(), null);
  }

  private void join() {
    nodes.add(new NodeState("node" + nodes.size(), zone(nodes.size()), true, true, false));
  }

  Rebalancing addNode() {
    join();
    return settle();
  }

  /** Stops some nodes permanently. A shard elects a new leader if it still has a majority. */
  Rebalancing lose(Predicate<NodeState> lost) {
    nodes.replaceAll(
        node -> lost.test(node) ? new NodeState(node.id(), node.zone(), true, false, false) : node);
    shards.replaceAll(shard -> with(shard, shard.voters(), shard.leader()));
    return settle();
  }

  /** The numbers of voters on the nodes that run. */
  IntSummaryStatistics replicasPerNode() {
    return running().stream()
        .mapToInt(
            node -> (int) shards.stream().filter(shard -> shard.voters().contains(node)).count())
        .summaryStatistics();
  }

  long unavailableShards() {
    return shards.stream().filter(shard -> shard.leader() == null).count();
  }

  private Set<String> running() {
    return nodes.stream().filter(NodeState::up).map(NodeState::id).collect(Collectors.toSet());
  }

  /** Runs the policy until it has rested for longer than it waits for a dead node. */
  private Rebalancing settle() {
    long restMillis = ShardSetting.SHARD_REPLACE_SECONDS.in(Map.of()) * 1000L + LOOK_MILLIS;
    long start = nowMillis;
    long lastStep = start;
    int copies = 0;
    int transfers = 0;
    while (nowMillis - lastStep <= restMillis) {
      Step step = policy.next(state(), nowMillis);
      if (step == null) {
        nowMillis += LOOK_MILLIS;
        continue;
      }
      apply(step);
      if (step.action() == Step.Action.MOVE_LEADER) {
        transfers++;
      } else {
        copies++;
      }
      lastStep = nowMillis;
    }
    return new Rebalancing(copies, transfers, Duration.ofMillis(lastStep - start));
  }

  private void apply(Step step) {
    int index = step.shard() - 1;
    ShardState shard = shards.get(index);
    nowMillis += STEP_MILLIS;
    switch (step.action()) {
      case MOVE_LEADER -> shards.set(index, with(shard, shard.voters(), step.to()));
      case MOVE_REPLICA -> {
        List<String> voters = new ArrayList<>(shard.voters());
        voters.remove(step.from());
        voters.add(requireNonNull(step.to()));
        shards.set(index, with(shard, voters, shard.leader()));
        nowMillis += shard.load().bytes() / COPY_BYTES_PER_MILLI;
      }
      case ADD_VOTER, ADD_LISTENER, DROP_REPLICA, FOLLOW_CLIENTS, SPLIT, RESHARD, REGROUP ->
          throw new IllegalStateException("three voters without load call for no " + step);
    }
  }

  private ShardState with(ShardState shard, List<String> voters, @Nullable String preferred) {
    List<String> alive = voters.stream().filter(running()::contains).toList();
    String leader = null;
    if (2 * alive.size() > voters.size()) {
      leader = alive.contains(preferred) ? preferred : alive.getFirst();
    }
    return new ShardState(shard.shard(), leader, voters, List.of(), Set.of(), shard.load());
  }
}
