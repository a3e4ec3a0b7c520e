package io.phenixdb.executor.udf;

import org.jspecify.annotations.Nullable;

/**
 * Receives one result for each row of an {@link ArgumentBatch}. The function sets each row once. A
 * missing result fails the statement with 38000. The database implements it, and may add methods.
 *
 * @param <R> the class of the results
 */
public interface ResultBatch<R> {
  /** Sets a result of any type; null for NULL. */
  void set(int row, @Nullable R value);

  /** Sets a SMALLINT, INTEGER or BIGINT result without boxing, or a BOOLEAN as 0 or 1. */
  void setLong(int row, long value);

  /** Sets a REAL or DOUBLE result without boxing. */
  void setDouble(int row, double value);
}
