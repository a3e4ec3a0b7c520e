package io.phenixdb.storage.log;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Batches that are written together, and what became of them. Confined to the thread that writes.
 */
final class BatchGroup {
  private final List<Pending> batches;
  private final List<LogPosition> ends;
  private @Nullable DatabaseException failure;

  /**
   * A batch with a waiting committer.
   *
   * @param large its records instead of {@code batch} when they are made one by one, else null
   */
  record Pending(
      List<LogRecord> batch,
      @Nullable Iterator<LogRecord> large,
      Durability durability,
      CompletableFuture<LogPosition> future) {}

  BatchGroup(List<Pending> batches) {
    this.batches = batches;
    this.ends = new ArrayList<>(batches.size());
  }

  List<Pending> batches() {
    return batches;
  }

  /** Where the batches end, to be filled in order. */
  List<LogPosition> ends() {
    return ends;
  }

  /** None of them was written. */
  void fail(DatabaseException why) {
    failure = why;
  }

  /** Completes the futures in order. Without a lock: what depends on them may take a while. */
  void complete() {
    DatabaseException failed = failure;
    for (int i = 0; i < batches.size(); i++) {
      CompletableFuture<LogPosition> future = batches.get(i).future();
      // Somebody waits for each, even when the heap is so full that this fails for a moment.
      while (!future.isDone()) {
        try {
          boolean unused =
              failed == null ? future.complete(ends.get(i)) : future.completeExceptionally(failed);
        } catch (OutOfMemoryError e) {
          Thread.onSpinWait();
        }
      }
    }
  }
}
