package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.ShardTask;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rows of a task that runs on another node. Confined to one thread at a time. */
final class RemoteTask implements BatchCursor {
  private final Conversation conversation;
  private final ShardTask task;
  private final CompletableFuture<Void> unwanted = new CompletableFuture<>();
  private final BatchCursor rows;
  private boolean hasEnded;

  /**
   * Starts a task at once, so that the nodes work in parallel.
   *
   * @param start calls the other node, with a future that cancels the task
   */
  RemoteTask(
      Conversation conversation,
      ShardTask task,
      Function<CompletableFuture<Void>, BatchCursor> start) {
    this.conversation = conversation;
    this.task = task;
    this.rows = start.apply(unwanted);
    conversation.flush();
  }

  /** Passes the cancellation of a statement on while its thread waits for a task. */
  static void watch(Conversation conversation, ShardTask task, CompletableFuture<Void> unwanted) {
    conversation.whileWaiting(() -> {
      if (task.isCancelled()) {
        unwanted.complete(null);
      }
    });
  }

  @Override
  public @Nullable Batch next() {
    watch(conversation, task, unwanted);
    Batch batch = rows.next();
    hasEnded = batch == null;
    return batch;
  }

  @Override
  public void close() {
    if (!hasEnded) {
      unwanted.complete(null);
    }
    rows.close();
  }
}
