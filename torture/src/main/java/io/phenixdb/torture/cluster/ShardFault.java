package io.phenixdb.torture.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A fault of a cluster with shards. */
sealed interface ShardFault {
  /** A fault of one node, which is often the leader of a shard. */
  record OfNode(Fault fault) implements ShardFault {}

  /** A node of an earlier release stops, and starts with this one. Nodes count from 0. */
  record Upgrade(int node) implements ShardFault {}

  /** All nodes are killed during unusual work. */
  record Under(Strain strain) implements ShardFault {}

  /** Several nodes are killed or cut off together. */
  enum Outage implements ShardFault {
    /** All nodes of one zone. */
    ZONE,
    /** A majority of the replicas of one shard. */
    MAJORITY
  }

  /** Each kind once, without upgrades. */
  static List<ShardFault> all() {
    List<ShardFault> all = new ArrayList<>(List.of(Outage.values()));
    Stream.of(Fault.values())
        .filter(fault -> fault.isBrief() || fault == Fault.POWER_CUT || fault == Fault.REPLIES_LOST)
        .map(OfNode::new)
        .forEach(all::add);
    Strain.all().stream().map(Under::new).forEach(all::add);
    return all;
  }

  /** As reports name it. */
  default String text() {
    return switch (this) {
      case OfNode(Fault fault) -> fault.text();
      case Under(Strain strain) -> strain.text();
      case Upgrade _ -> "nodes upgraded";
      case Outage.ZONE -> "zone lost";
      case Outage.MAJORITY -> "majority of a shard lost";
    };
  }
}
