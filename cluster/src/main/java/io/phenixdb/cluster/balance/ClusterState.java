package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and the groups of shards of a cluster at one moment.
 *
 * @param shards the groups from 1 on; group 0 is on every node and is not balanced
 * @param settings those of {@link io.phenixdb.storage.catalog.ShardSetting} that were set, by their
 *     labels
 * @param rowsAreMoving whether rows move between shards, so that their sizes and loads are
 *     transient
 * @param clients by shard
 * @param sharing null while each shard needs a group of its own, because a node is not upgraded
 */
public record ClusterState(
    List<NodeState> nodes,
    List<ShardState> shards,
    Map<String, String> settings,
    boolean rowsAreMoving,
    Map<Integer, ClientLoad> clients,
    @Nullable ShardLayout sharing) {

  public ClusterState {
    nodes = List.copyOf(nodes);
    shards = List.copyOf(shards);
    settings = Map.copyOf(settings);
    clients = Map.copyOf(clients);
  }

  /** How many groups there should be, if there are enough shards. */
  int wantedGroups() {
    long bytes = shards.stream().mapToLong(group -> group.load().bytes()).sum();
    return sharing == null
        ? ShardMap.MAX_SHARDS
        : ShardLayout.Target.of(
                ShardSetting.SHARD_GROUPS.in(settings), votingNodes(), bytes, settings)
            .groups();
  }

  int votingNodes() {
    return (int) nodes.stream().filter(NodeState::votes).count();
  }
}
