package io.phenixdb.executor.file.text;

import io.phenixdb.storage.column.batch.Batch;
import org.jspecify.annotations.Nullable;

/** The records of a text as batches of values. Confined to one thread; the text stays open. */
public interface RecordBatchSource {

  /** The next rows, or null at the end. */
  @Nullable Batch next();

  /** The line on which a row of the last batch begins. */
  long line(int row);
}
