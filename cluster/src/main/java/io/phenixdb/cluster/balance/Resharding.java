package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts the shards and their groups when the number of voting nodes has changed. It repartitions
 * the hash ring if the shards are too few or too unequal to balance the nodes, and otherwise only
 * spreads them over another number of groups. That also converts a cluster in which each shard has
 * its own group.
 *
 * <p>Either step records the number of nodes. It is therefore taken at most once for each change of
 * the nodes, and cannot alternate with splits. Confined to one thread.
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
    int waitSeconds = ShardSetting.SHARD_RESHARD_SECONDS.in(state.settings());
    if (waitSeconds == 0 || !stable.hasLasted(state.votingNodes(), waitSeconds * 1000L)) {
      return Optional.empty();
    }
    return reshard(state, traffic, data).or(() -> regroup(state));
  }

  private static Optional<Step> reshard(ClusterState state, NodeLoads traffic, NodeLoads data) {
    int nodes = state.votingNodes();
    int shards = state.sharing() == null ? state.shards().size() : state.sharing().shards().count();
    int wanted = levelCount(shards, nodes);
    if (nodes == ShardSetting.SHARD_PLANNED_NODES.in(state.settings())
        || shards >= ENOUGH_SHARDS_PER_NODE * nodes
        || (wanted == shards && hasEqualShares(state))
        || !hasRoom(state, wanted)) {
      return Optional.empty();
    }
    return traffic
        .outlier(TOLERANCE)
        .or(() -> data.outlier(TOLERANCE))
        .or(() -> regroup(state).map(Step::reason))
        .map(cause -> "%s, and %s nodes need %s equal shards".formatted(cause, nodes, wanted))
        .map(reason -> new Step(Step.Action.RESHARD, wanted, null, null, reason));
  }

  private static Optional<Step> regroup(ClusterState state) {
    ShardLayout layout = state.sharing();
    if (layout == null || layout.plannedNodes() == state.votingNodes()) {
      return Optional.empty();
    }
    int shards = layout.shards().owners().length;
    int groups = layout.groups().count();
    int wanted = Math.min(shards, state.wantedGroups());
    return wanted == groups || !hasRoom(state, shards)
        ? Optional.empty()
        : Optional.of(
            new Step(
                Step.Action.REGROUP,
                wanted,
                null,
                null,
                "%s nodes need %s groups instead of %s"
                    .formatted(state.votingNodes(), wanted, groups)));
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
    if (state.sharing() != null) {
      return state.sharing().shards().hasEqualShares();
    }
    double equal = 1.0 / state.shards().size();
    return state.shards().stream()
        .allMatch(shard -> Math.abs(shard.load().ringShare() - equal) * ShardMap.RING <= 1);
  }

  private static boolean hasRoom(ClusterState state, int shards) {
    int added = Math.min(shards, state.wantedGroups()) - state.shards().size();
    return shards <= ShardMap.MAX_SHARDS && Occupancy.hasRoom(state, Math.max(0, added));
  }
}
