package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.ColumnBuilder;

/** The rows of one file, one by one. Confined to one thread; closing it closes the file. */
public interface FileRows extends AutoCloseable {

  /**
   * Goes to the next row; false at the end.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22P04 for damage
   */
  boolean next();

  /**
   * Appends a value of the row to a column of its type.
   *
   * @param field position among the table's columns
   */
  void append(int field, ColumnBuilder column);

  /** The one-based line of the row; 0 if the format has no lines. */
  default long line() {
    return 0;
  }

  @Override
  void close();
}
