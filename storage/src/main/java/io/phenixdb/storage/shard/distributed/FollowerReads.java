package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.LocalBranch;
import org.jspecify.annotations.Nullable;

/** Read-only branches on this node's replicas, whether they lead or not. */
record FollowerReads(ClusterNode node) {
  /** A replica that lags by more leaves the read to its leader. */
  private static final long MAX_LAG_MILLIS = 20;

  /** Begins a branch; null if this node has no replica that can serve the snapshot soon. */
  @Nullable Branch begin(int shard, BranchOperations.Start start) {
    ShardParticipant replica = node.participant(shard);
    if (replica == null || !catchUp(replica, start.snapshot().timestamp(), MAX_LAG_MILLIS)) {
      return null;
    }
    try {
      return new LocalBranch(
          shard,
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
    if (!catchUp(replica, snapshot, QuorumWait.LIMIT_MILLIS)) {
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
