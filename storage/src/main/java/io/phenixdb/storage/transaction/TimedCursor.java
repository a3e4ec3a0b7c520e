package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds the time that a cursor takes to a counter. It owns the cursor. */
record TimedCursor(BatchCursor rows, LongAdder nanos) implements BatchCursor {
  /** Also counts the time of the opening, which may do most of the work. */
  static TimedCursor open(Supplier<BatchCursor> opening, LongAdder nanos) {
    long start = System.nanoTime();
    BatchCursor rows = opening.get();
    nanos.add(System.nanoTime() - start);
    return new TimedCursor(rows, nanos);
  }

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
