package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.ShardSetting;
import org.jspecify.annotations.Nullable;

/** A change of the shard placement in a cluster. */
public sealed interface PlacementChange {
  /**
   * Moves a replica or the leadership of a shard to a node.
   *
   * @param from the node that gives up its replica; null to move only the leadership
   */
  record Move(int shard, @Nullable String from, String to) implements PlacementChange {}

  /** Changes a setting of the balancer. */
  record Configure(ShardSetting setting, int value) implements PlacementChange {}
}
