package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Repartitions the hash ring when the number of voting nodes has changed, and the shards are too
 * few or too unequal to balance them.
 *
 * <p>The step sets {@link ShardSetting#SHARD_PLANNED_NODES}. It is therefore taken at most once for
 * each change of the nodes, and cannot alternate with splits. Confined to one thread.
 *
 * <p>Equal shards stay level whichever node leads which. Load alone triggers nothing, since that
 * would undo the split of a hot shard.
 */
final class Resharding {
  /** With this many shards for each node, moving whole shards is precise enough. */
  private static final int ENOUGH_SHARDS_PER_NODE = 8;

  /** The deviation from the mean load that one of those shards causes. */
  private static final double TOLERANCE = 1.0 / ENOUGH_SHARDS_PER_NODE;

  /** The number of voting nodes, while all of them are available. */
  private Streaks<Integer> stable = new Streaks<>();

  void observe(ClusterState state, long nowMillis) {
    boolean available =
        state.nodes().stream().filter(NodeState::votes).allMatch(NodeState::isAvailable);
    stable.observe(available ? Stream.of(state.votingNodes()) : Stream.empty(), nowMillis);
  }

  /** Starts the waiting time again. */
  void postpone() {
    stable = new Streaks<>();
  }

  /** The step, given loads that no move of a whole shard improves. */
  Optional<Step> next(ClusterState state, NodeLoads traffic, NodeLoads data) {
    if (!isDue(state)) {
      return Optional.empty();
    }
    int shards = state.shards().size();
    int wanted = levelCount(shards, state.votingNodes());
    if ((wanted == shards && hasEqualShares(state)) || !hasRoom(state, wanted)) {
      return Optional.empty();
    }
    return traffic
        .outlier(TOLERANCE)
        .or(() -> data.outlier(TOLERANCE))
        .map(outlier ->
            "%s, and %s nodes need %s equal shards".formatted(outlier, state.votingNodes(), wanted))
        .map(reason -> new Step(Step.Action.RESHARD, wanted, null, null, reason));
  }

  private boolean isDue(ClusterState state) {
    int nodes = state.votingNodes();
    int waitSeconds = ShardSetting.SHARD_RESHARD_SECONDS.in(state.settings());
    return waitSeconds > 0
        && stable.hasLasted(nodes, waitSeconds * 1000L)
        && nodes != ShardSetting.SHARD_PLANNED_NODES.in(state.settings())
        && state.shards().size() < ENOUGH_SHARDS_PER_NODE * nodes;
  }

  /** The fewest equal shards, from a number on, whose leaders can be level on some nodes. */
  private static int levelCount(int atLeast, int nodes) {
    for (int count = atLeast; ; count++) {
      double mean = (double) count / nodes;
      if (Math.max(Math.ceil(mean) - mean, mean - Math.floor(mean)) <= TOLERANCE * mean) {
        return count;
      }
    }
  }

  private static boolean hasEqualShares(ClusterState state) {
    double equal = 1.0 / state.shards().size();
    return state.shards().stream()
        .allMatch(shard -> Math.abs(shard.load().ringShare() - equal) * ShardMap.RING <= 1);
  }

  private static boolean hasRoom(ClusterState state, int shards) {
    return shards <= ShardMap.MAX_SHARDS
        && Occupancy.hasRoom(state, shards - state.shards().size());
  }
}
