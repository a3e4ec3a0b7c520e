package io.phenixdb.cluster;

import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.runtime.protocol.WireName;
import org.jspecify.annotations.Nullable;

/** A request between nodes about shard placement; see docs/formats/shard-groups.md. */
sealed interface ShardRequest {
  /** Asks only for the report. With {@code measure}, its sizes and counters are current. */
  @WireName("Poll")
  record Poll(boolean measure) implements ShardRequest {}

  /** Says that the report of a node has changed. */
  @WireName("Announce")
  record Announce(String node) implements ShardRequest {}

  /** Creates a founding replica of a new group. */
  @SuppressWarnings("ArrayRecordComponent")
  @WireName("Create")
  record Create(int shard, long generation, NodeList voters, byte[] seed) implements ShardRequest {}

  /** Has the leader of a shard confirm with a quorum that its report is current. */
  @WireName("Confirm")
  record Confirm(int shard) implements ShardRequest {}

  /** Has the leader of a shard remove a member, add one, or both at once. */
  @WireName("Change")
  record Change(int shard, @Nullable String dropped, @Nullable String added, boolean listener)
      implements ShardRequest {}

  /** Has the leader of a shard transfer its leadership. */
  @WireName("Transfer")
  record Transfer(int shard, String to) implements ShardRequest {}

  /** Marks the node as drained. */
  @WireName("Drain")
  record Drain() implements ShardRequest {}

  /** Adds a row to the node's {@code sys.shard_moves}. */
  @WireName("Decided")
  record Decided(ShardDecision decision) implements ShardRequest {}

  /**
   * The reply to any request.
   *
   * @param report made after the request was carried out
   * @param state the name of the {@code SqlState} if it has failed, else null
   */
  record Reply(NodeReport report, @Nullable String state, String message) {}
}
