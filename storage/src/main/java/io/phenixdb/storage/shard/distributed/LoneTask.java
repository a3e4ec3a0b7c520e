package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A task on another node that has a branch of its own there. If the node turns out not to lead the
 * shard, it runs in another way. Confined to one thread at a time.
 */
final class LoneTask implements BatchCursor {
  private final Conversation conversation;
  private BatchCursor rows;

  /** Null once rows have arrived, or it was used. */
  private @Nullable Supplier<BatchCursor> otherwise;

  /** Owns the conversation and the rows. */
  LoneTask(Conversation conversation, BatchCursor rows, Supplier<BatchCursor> otherwise) {
    this.conversation = conversation;
    this.rows = rows;
    this.otherwise = otherwise;
  }

  @Override
  public @Nullable Batch next() {
    Supplier<BatchCursor> again = otherwise;
    otherwise = null;
    try {
      return rows.next();
    } catch (DatabaseException e) {
      if (again == null || e.state() != SqlState.SERIALIZATION_FAILURE) {
        throw e;
      }
      conversation.close();
      rows = again.get();
      return rows.next();
    }
  }

  @Override
  public void close() {
    try {
      rows.close();
    } finally {
      conversation.closeLater();
    }
  }
}
