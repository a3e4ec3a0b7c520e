package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A short task on this node's replica of a shard. It runs at the leader instead if the replica
 * lacks a commit of the snapshot, or fails before the first rows. Confined to one thread at a time.
 */
final class ReplicaTask implements BatchCursor {
  private final CompletableFuture<@Nullable Boolean> confirmed;
  private final Supplier<@Nullable BatchCursor> here;
  private final Supplier<BatchCursor> atLeader;
  private @Nullable BatchCursor rows;

  private ReplicaTask(
      CompletableFuture<@Nullable Boolean> confirmed,
      Supplier<@Nullable BatchCursor> here,
      Supplier<BatchCursor> atLeader) {
    this.confirmed = confirmed;
    this.here = here;
    this.atLeader = atLeader;
  }

  /** Asks the leader about the replica, and does not wait for the answer. */
  static BatchCursor start(
      FollowerReads reads,
      ShardParticipant replica,
      BranchOperations.Start start,
      ShardTask task,
      Supplier<BatchCursor> atLeader) {
    long snapshot = start.snapshot().timestamp();
    CompletableFuture<@Nullable Boolean> confirmed = reads.confirm(replica, snapshot);
    if (confirmed.isDone() && !replica.isComplete(snapshot)) {
      return atLeader.get();
    }
    return new ReplicaTask(
        confirmed,
        () ->
            replica.isComplete(snapshot)
                    && reads.beginOn(replica, start) instanceof LocalBranch branch
                ? branch.runAndEnd(() -> task)
                : null,
        atLeader);
  }

  @Override
  public @Nullable Batch next() {
    if (rows != null) {
      return rows.next();
    }
    var _ = RequestBatches.await(confirmed);
    try {
      rows = here.get();
      if (rows != null) {
        return rows.next();
      }
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      close(); // The replica may have been closed. The leader repeats an error of the task itself.
    }
    rows = atLeader.get();
    return rows.next();
  }

  @Override
  public void close() {
    BatchCursor open = rows;
    rows = null;
    if (open != null) {
      open.close();
    }
  }
}
