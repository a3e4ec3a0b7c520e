package io.phenixdb.executor.udf;

/**
 * The arguments of many calls, by argument and row, both counted from 0. It is valid until the
 * function returns. Rows with a NULL argument are left out, unless the function is called on NULL
 * input. The database implements it, and may add methods.
 */
public interface ArgumentBatch extends CallContext {
  /** The number of rows, at least 1. */
  int size();

  /** The number of arguments. */
  int count();

  /** Whether an argument is NULL. Its value as a number is then undefined. */
  boolean isNull(int argument, int row);

  /** A SMALLINT, INTEGER or BIGINT argument without boxing, or a BOOLEAN as 0 or 1. */
  long getLong(int argument, int row);

  /** A REAL or DOUBLE argument without boxing. */
  double getDouble(int argument, int row);

  /** The arguments of one row, of any types. */
  Arguments row(int row);
}
