package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Adds the time that a cursor takes to a counter. It owns the cursor. */
record TimedCursor(BatchCursor rows, LongAdder nanos) implements BatchCursor {
  @Override
  public @Nullable Batch next() {
    long start = System.nanoTime();
    try {
      return rows.next();
    } finally {
      nanos.add(System.nanoTime() - start);
    }
  }

  @Override
  public void close() {
    rows.close();
  }
}
