package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A branch on another node, as its coordinator holds it. */
record RemoteBranch(
    int shard,
    Conversation conversation,
    Transaction transaction,
    BranchOperations operations,
    Supplier<CatalogVersion> catalog)
    implements Branch {
  private static final long CANCEL_POLL_MILLIS = 100;

  @Override
  public Status status() {
    return Status.of(conversation.peerStatus());
  }

  /** The task starts at once, so that the nodes work in parallel. */
  @Override
  public BatchCursor run(ShardTask task) {
    CompletableFuture<Void> unwanted = new CompletableFuture<>();
    BatchCursor rows =
        conversation.service(BranchService.class).run(task.encode(catalog.get()), unwanted);
    conversation.flush();
    watch(task, unwanted);
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return rows.next();
      }

      @Override
      public void close() {
        unwanted.complete(null);
        rows.close();
      }
    };
  }

  /** The statement's thread cannot look for a cancellation while it waits for rows. */
  private void watch(ShardTask task, CompletableFuture<Void> unwanted) {
    if (task.isCancelled()) {
      unwanted.complete(null);
    } else if (!unwanted.isDone() && !isLost()) {
      CompletableFuture.delayedExecutor(CANCEL_POLL_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> watch(task, unwanted));
    }
  }

  @Override
  public boolean isLost() {
    return conversation.hasEnded();
  }

  @Override
  public int revision() {
    return conversation.peerRevision();
  }
}
