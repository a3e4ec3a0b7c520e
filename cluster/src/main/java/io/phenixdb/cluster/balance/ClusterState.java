package io.phenixdb.cluster.balance;

import java.util.List;
import java.util.Map;

/**
 * The nodes and the shards of a cluster at one moment.
 *
 * @param shards from shard 1 on; shard 0 is on every node and is not balanced
 * @param settings those of {@link io.phenixdb.storage.catalog.ShardSetting} that were set, by their
 *     labels
 * @param rowsAreMoving whether rows move between shards, so that their sizes and loads are
 *     transient
 */
public record ClusterState(
    List<NodeState> nodes,
    List<ShardState> shards,
    Map<String, String> settings,
    boolean rowsAreMoving) {
  public ClusterState {
    nodes = List.copyOf(nodes);
    shards = List.copyOf(shards);
    settings = Map.copyOf(settings);
  }

  int votingNodes() {
    return (int) nodes.stream().filter(NodeState::votes).count();
  }
}
