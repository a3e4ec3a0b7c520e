package io.phenixdb.cluster.balance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Levels the voters and then the leaders, each first by their numbers and then by their {@link
 * ShardWeights}. {@link Resharding} is the last resort. Confined to one thread.
 */
final class Leveling {
  /** The rules that count undo an incomplete swap, so one that fails must not repeat soon. */
  private static final long FAILED_SWAP_MILLIS = 300_000;

  private final ShardWeights weights = new ShardWeights();
  private final Resharding resharding = new Resharding();

  /** The steps of the last swap that are still to be taken. */
  private final Deque<Step> planned = new ArrayDeque<>();

  private List<Step> lastSwap = List.of();
  private long pausedUntilMillis = Long.MIN_VALUE;
  private boolean maySwap;

  /**
   * The shards that may be moved.
   *
   * @param led those with a leader; their leadership may move
   * @param healthy those with a leader whose voters are all in service; their replicas may move
   */
  record Movable(List<ShardState> led, List<ShardState> healthy) {}

  void observe(ClusterState state, long nowMillis) {
    weights.observe(state, nowMillis);
    resharding.observe(state, nowMillis);
    maySwap =
        nowMillis >= pausedUntilMillis
            && !state.rowsAreMoving()
            && state.shards().stream().allMatch(shard -> shard.leader() != null);
  }

  Optional<Step> next(
      ClusterState state, ReplicaRules replicas, LeaderRules leaders, Movable shards) {
    NodeLoads data = new NodeLoads(state, replicas, weights::size);
    NodeLoads traffic = new NodeLoads(state, leaders, weights::traffic);
    if (planned.poll() instanceof Step step
        && shards.healthy().stream()
            .anyMatch(shard -> data.allows(step, shard) || traffic.allows(step, shard))) {
      return Optional.of(step);
    }
    planned.clear();
    return replicas
        .level(shards.healthy(), data)
        .or(() -> beginSwap(data, shards.healthy()))
        .or(() -> leaders.level(shards.led()))
        .or(() ->
            beginSwap(
                traffic,
                shards.healthy().stream().filter(Set.copyOf(shards.led())::contains).toList()));
  }

  /** Call it when {@link #next} has no step. It waits for swaps, which are cheaper. */
  Optional<Step> reshard(ClusterState state, ReplicaRules replicas, LeaderRules leaders) {
    return maySwap
        ? resharding.next(
            state,
            new NodeLoads(state, leaders, weights::traffic),
            new NodeLoads(state, replicas, weights::size))
        : Optional.empty();
  }

  void failed(Step step, long nowMillis) {
    if (step.action() == Step.Action.RESHARD || step.action() == Step.Action.REGROUP) {
      resharding.postpone();
    } else if (lastSwap.contains(step)) {
      planned.clear();
      pausedUntilMillis = nowMillis + FAILED_SWAP_MILLIS;
    }
  }

  private Optional<Step> beginSwap(NodeLoads loads, List<ShardState> movable) {
    lastSwap = maySwap ? loads.swap(Set.copyOf(movable)::contains) : List.of();
    planned.addAll(lastSwap);
    return Optional.ofNullable(planned.poll());
  }
}
