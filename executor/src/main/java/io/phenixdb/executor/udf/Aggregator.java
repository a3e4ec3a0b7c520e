package io.phenixdb.executor.udf;

import org.jspecify.annotations.Nullable;

/**
 * The state of an aggregate for one group or window frame. It is created for the first row, and one
 * thread uses it at a time. The aggregate of no rows is NULL.
 *
 * @param <R> the class of the result
 */
public interface Aggregator<R> {
  /** Adds a row. */
  void add(Arguments row) throws Exception;

  /** Adds consecutive rows. It is called instead of {@link #add} for a batch of only one group. */
  default void addAll(ArgumentBatch rows) throws Exception {
    for (int row = 0; row < rows.size(); row++) {
      rows.checkCancelled();
      add(rows.row(row));
    }
  }

  /** The result of the rows so far; null for NULL. A window function adds more rows afterwards. */
  @Nullable R result() throws Exception;

  /**
   * An estimate of the memory that it holds, which decides when groups spill to disk. A state that
   * grows must override it. It is called for each row, so it must be quick.
   */
  default long sizeBytes() {
    return 64;
  }
}
