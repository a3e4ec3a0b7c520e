package io.phenixdb.cluster;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The components that the replicas of one node share.
 *
 * @param first the started log of shard 0
 */
record ShardHost(RaftLog first, ReplicaEngines engines, ShardDirectory directory) {
  private static final int SHARD_BITS = 16;

  String self() {
    return first.membership().options().nodeId();
  }

  NodeServer server() {
    return first.client().server();
  }

  Path folder(int shard) {
    return Sharding.folder(first.membership().options().directory(), shard);
  }

  /** The site of this node's replica of a shard. */
  ReplicaSite site(int shard, boolean listener) {
    ClusterOptions node = first.membership().options();
    return new ReplicaSite(
        new ClusterOptions(
            folder(shard),
            node.nodeId(),
            node.nodes(),
            node.tls(),
            node.electionMillis(),
            listener,
            node.keptEntries(),
            node.masterKeys(),
            node.zone()),
        shard,
        this);
  }

  /**
   * The id of a shard's Raft group.
   *
   * @param generation rises with each attempt to create the shard; only the last can be committed
   */
  UUID groupId(int shard, long generation) {
    return new UUID(first.id() + shard, generation << SHARD_BITS | shard);
  }

  /** The generation of the group that a replica belongs to. */
  static long generation(Membership replica) {
    return replica.site().shard() == 0
        ? 0
        : replica.clusterId().getLeastSignificantBits() >>> SHARD_BITS;
  }

  /** Makes the engine in the folder of a shard a founding member of a new group. */
  void found(int shard, long generation, NodeList voters) throws IOException {
    FileTrees.delete(folder(shard).resolve(Membership.FOLDER));
    new Membership.Joined(groupId(shard, generation), TermIndex.valueOf(0, -1), voters)
        .write(folder(shard));
  }
}
