package io.phenixdb.storage.engine.report;

import org.jspecify.annotations.Nullable;

/**
 * One replica of a shard in a cluster, for {@code sys.shard_replicas}.
 *
 * @param zone of its node; empty if it has none
 * @param role {@code leader}, {@code follower}, {@code listener} or {@code joining}
 * @param problem why it does not follow its leader; null while it does
 * @param appliedIndex the last entry of the shard's log that it has applied; -1 if unknown
 */
public record ShardReplica(
    int shard,
    String node,
    String zone,
    String role,
    @Nullable String problem,
    long appliedIndex,
    ShardUsage usage) {
  /** Whether it is the shard's leader. */
  public boolean leads() {
    return role.equals("leader");
  }
}
