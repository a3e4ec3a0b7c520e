package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The protocol revisions of other nodes. A node that does not answer counts with its last answer,
 * or else as revision 0. Thread-safe.
 */
final class NodeRevisions {
  private final Function<Node, @Nullable NodeStatus> ask;
  private final Map<Node, Integer> known = new ConcurrentHashMap<>();

  NodeRevisions(Function<Node, @Nullable NodeStatus> ask) {
    this.ask = ask;
  }

  /** Asks a node for its revision. */
  int of(Node node) {
    if (ask.apply(node) instanceof NodeStatus status) {
      known.put(node, status.revision());
    }
    return known.getOrDefault(node, 0);
  }
}
