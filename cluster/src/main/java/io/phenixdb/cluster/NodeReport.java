package io.phenixdb.cluster;

import io.phenixdb.storage.engine.report.ShardUsage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's report about its replicas.
 *
 * @param drained whether it is not to lead shards
 * @param replicas by their shards, from shard 0 on
 */
record NodeReport(String zone, boolean drained, Map<Integer, Replica> replicas) {
  /** Stands for a node that has never answered. */
  static final NodeReport NONE = new NodeReport("", false, Map.of());

  /**
   * One replica.
   *
   * @param group null unless it is open
   * @param writable whether it leads and accepts writes
   * @param invitationId of the invitation for which it was copied, or 0
   * @param problem why it could not be opened or copied, or null
   */
  record Replica(
      @Nullable GroupState group,
      boolean writable,
      long appliedIndex,
      ShardUsage usage,
      long invitationId,
      @Nullable String problem) {
    static final Replica NONE = new Replica(null, false, -1, ShardUsage.NONE, 0, null);
  }

  Replica replica(int shard) {
    return replicas.getOrDefault(shard, Replica.NONE);
  }
}
