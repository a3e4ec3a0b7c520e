package io.phenixdb.executor.udf;

import org.jspecify.annotations.Nullable;

/**
 * The arguments of one call, counted from 0 and converted to the declared types. It is valid until
 * the call returns, or until the stream of a table function is closed. The values that it returns
 * belong to the function. The database implements it, and may add methods.
 */
public interface Arguments extends CallContext {
  /** The number of arguments. */
  int count();

  /** Whether an argument is NULL. Only a function that is called on NULL input sees one. */
  boolean isNull(int argument);

  /**
   * An argument that is not NULL.
   *
   * @param type the type of the parameter. A VARCHAR may also be read as VARBINARY, which gives its
   *     stored UTF-8 bytes, including the padding of a CHAR.
   * @throws IllegalArgumentException for another type, or if the argument is NULL
   */
  <T> T get(int argument, SqlType<T> type);

  /** The same, but null for NULL. */
  default <T> @Nullable T getOrNull(int argument, SqlType<T> type) {
    return isNull(argument) ? null : get(argument, type);
  }
}
