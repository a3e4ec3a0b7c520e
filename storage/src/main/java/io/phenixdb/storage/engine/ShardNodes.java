package io.phenixdb.storage.engine;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The nodes of a cluster and the leaders of its shards, as one node knows them. Thread-safe. */
public interface ShardNodes {
  /** The id of this node. */
  String self();

  /** The ids of all members of the cluster, whether they respond or not. */
  List<String> nodes();

  /** The last known leader of a shard, from shard 0 on, or null. It does not block. */
  @Nullable String leader(int shard);

  /**
   * Opens a channel to a service of another node, without blocking. If that node is unreachable or
   * stops responding, the receiver is told that the channel has ended.
   */
  NodeChannel call(String node, String service, NodeChannel.Receiver receiver);

  /** Names who answers the channels that other nodes open to a service. */
  void answer(String service, Function<NodeChannel, NodeChannel.Receiver> answerer);
}
