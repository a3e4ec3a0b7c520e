package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import org.jspecify.annotations.Nullable;

/**
 * The location of a node's replica of one shard.
 *
 * @param options of the node, but with the folder and the role of this replica
 * @param host what the replicas from shard 1 on share; null for shard 0, which owns the server
 */
record ReplicaSite(ClusterOptions options, int shard, @Nullable ShardHost host) {
  /** The site of shard 0. */
  static ReplicaSite first(ClusterOptions options) {
    return new ReplicaSite(options, 0, null);
  }

  /** A new connection to the replica of the same shard on another node. The caller closes it. */
  PeerClient connect(Node node) {
    return new PeerClient(node, NodeServer.tls(options)).about(shard);
  }

  /** The name of the Raft group in log messages. */
  String group() {
    return shard == 0 ? "the cluster" : "shard " + shard;
  }
}
