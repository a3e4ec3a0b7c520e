package io.phenixdb.storage.column.batch;

import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A stream of batches that is pulled. Confined to one thread at a time; the caller that opens it
 * closes it.
 */
public interface BatchCursor extends AutoCloseable {

  /** The next batch, never empty, or null at the end. */
  @Nullable Batch next();

  @Override
  void close();

  /** A cursor over batches that need no closing. */
  static BatchCursor of(Iterator<Batch> batches) {
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return batches.hasNext() ? batches.next() : null;
      }

      @Override
      public void close() {}
    };
  }
}
