package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Read-only branches on this node's replicas, whether they lead or not. Thread-safe. */
final class FollowerReads {
  /** A replica that lags by more leaves the read to its leader. */
  private static final long MAX_LAG_MILLIS = 20;

  /** For so long after a replica was behind its leader, {@link #confirm} does not ask again. */
  private static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final ClusterNode node;

  /** Snapshots, by shard. */
  private final RequestBatches<Integer, Long, Boolean> confirmations;

  private final Map<Integer, Long> behindAtNanos = new ConcurrentHashMap<>();

  FollowerReads(ClusterNode node) {
    this.node = node;
    this.confirmations = new RequestBatches<>(node.threads(), this::confirmAll);
  }

  /** Begins a branch; null if this node has no replica that can serve the snapshot soon. */
  @Nullable Branch begin(int shard, BranchOperations.Start start) {
    ShardParticipant replica = node.participant(shard);
    return replica != null && catchUp(replica, start.snapshot().timestamp(), MAX_LAG_MILLIS)
        ? beginOn(replica, start)
        : null;
  }

  /**
   * This node's replica of a shard, if it may answer instead of the leader. Tier policies need the
   * leader to see all reads.
   */
  @Nullable ShardParticipant substitute(int shard) {
    return node.catalog().tierPolicies().isEmpty() ? node.participant(shard) : null;
  }

  /**
   * Asks the leader whether a replica has all commits of a snapshot already. If so, the replica
   * {@link ShardParticipant#isComplete is complete} afterwards. Concurrent sessions share a
   * request.
   */
  CompletableFuture<@Nullable Boolean> confirm(ShardParticipant replica, long snapshot) {
    Long behindAt = behindAtNanos.get(replica.shard());
    return replica.isComplete(snapshot)
            || (behindAt != null && System.nanoTime() - behindAt < BACKOFF_NANOS)
        ? CompletableFuture.completedFuture(null)
        : confirmations.submit(replica.shard(), snapshot);
  }

  private List<@Nullable Boolean> confirmAll(int shard, List<Long> snapshots) {
    long newest = Collections.max(snapshots);
    long needed = node.peers().askLeader(shard, leader -> leader.closeSnapshot(shard, newest));
    if (node.participant(shard) instanceof ShardParticipant replica && replica.isComplete(needed)) {
      replica.markComplete(newest);
    } else {
      behindAtNanos.put(shard, System.nanoTime());
    }
    return Collections.nCopies(snapshots.size(), true);
  }

  /** Begins a branch on a replica that is complete; null if it cannot read the snapshot. */
  @Nullable LocalBranch beginOn(ShardParticipant replica, BranchOperations.Start start) {
    try {
      return new LocalBranch(
          replica.shard(),
          replica.system(),
          start,
          snapshot -> {
            await(replica, snapshot.timestamp());
            return replica.catalogOf(snapshot);
          });
    } catch (DatabaseException e) {
      return null; // The replica was opened after the snapshot.
    }
  }

  /** Lets a replica serve a snapshot without its leader, unless it lags. */
  void prepare(ShardParticipant replica, long snapshot) {
    var _ = catchUp(replica, snapshot, Peers.BRIEF_MILLIS);
  }

  /** Waits until a replica can serve a snapshot; 55000 if it lags too far. */
  void await(ShardParticipant replica, long snapshot) {
    if (!QuorumWait.patiently(
        millis -> catchUp(replica, snapshot, millis), replica.commits()::isApplying)) {
      throw QuorumWait.unavailable("this node's replica of shard " + replica.shard());
    }
  }

  private boolean catchUp(ShardParticipant replica, long snapshot, long millis) {
    if (!replica.isComplete(snapshot)) {
      long needed =
          node.peers()
              .askPatiently(
                  replica.shard(), leader -> leader.closeSnapshot(replica.shard(), snapshot));
      if (!ClusterNode.poll(() -> replica.isComplete(needed), millis)) {
        return false;
      }
      replica.markComplete(snapshot);
    }
    return true;
  }
}
