package io.phenixdb.cluster.balance;

import java.util.List;

/** A role that nodes have for shards and that the balancer levels: voter or leader. */
interface Role {
  /** The action that gives the role to another node. */
  Step.Action move();

  /** The name of its load in the reason of a step. */
  String loadName();

  /** The nodes that have the role for a shard. */
  List<String> holders(ShardState shard);

  /** Whether another node can take over from a holder. */
  boolean mayMove(ShardState shard, String from, String to);

  /** The nodes that can take a shard as the third node of a swap. */
  List<String> intermediaries(ShardState shard);
}
