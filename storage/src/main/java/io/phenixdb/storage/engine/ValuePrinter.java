package io.phenixdb.storage.engine;

import io.phenixdb.storage.column.batch.ColumnVector;

/**
 * Writes values for error messages. The executor, which has the text forms of all types, provides
 * it as a service.
 */
public interface ValuePrinter {
  /** The text of a row that is not NULL. */
  String text(ColumnVector column, int row);
}
