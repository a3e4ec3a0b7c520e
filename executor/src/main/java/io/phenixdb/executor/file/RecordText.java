package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.Batch;
import org.jspecify.annotations.Nullable;

/** Formats rows as text records without line terminators. Confined to one thread. */
public interface RecordText {

  /** The record before the first row, or null when there is none. */
  @Nullable String header();

  /** Appends the record of a row. */
  void append(Batch batch, int row, StringBuilder out);

  /** What stands behind each record of a file. */
  default String lineEnd() {
    return "\n";
  }
}
