package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a quick way to run a task, or of a second way if the first fails before it returns
 * rows. Confined to one thread at a time.
 */
final class FallbackCursor implements BatchCursor {
  private final Supplier<@Nullable BatchCursor> quick;
  private final Supplier<BatchCursor> fallback;
  private @Nullable BatchCursor rows;

  /** Calls neither way before the first rows are wanted. The quick one may decline with null. */
  FallbackCursor(Supplier<@Nullable BatchCursor> quick, Supplier<BatchCursor> fallback) {
    this.quick = quick;
    this.fallback = fallback;
  }

  @Override
  public @Nullable Batch next() {
    if (rows != null) {
      return rows.next();
    }
    try {
      rows = quick.get();
      if (rows != null) {
        return rows.next();
      }
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      close(); // A replica may have been closed. The fallback repeats an error of the task itself.
    }
    rows = fallback.get();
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
