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

  /** Releases what the cursor holds, which by default is nothing. */
  @Override
  default void close() {}

  /** A cursor over batches that need no closing. */
  static BatchCursor of(Iterator<Batch> batches) {
    return () -> batches.hasNext() ? batches.next() : null;
  }
}
