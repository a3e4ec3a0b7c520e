package io.phenixdb.migration.model;

import java.util.BitSet;

/**
 * A change of a table's rows. A row {@code before} has at least its identifying columns. {@code
 * cascades} says that referential actions have followed which the log does not contain.
 */
public sealed interface Change extends LogEvent {
  Table table();

  /** A new row. */
  record Insert(Table table, Row row) implements Change {}

  /**
   * A changed row.
   *
   * @param omitted the positions in {@code after} of unchanged values that the log left out
   */
  record Update(Table table, Row before, Row after, BitSet omitted, boolean cascades)
      implements Change {}

  /** A deleted row. */
  record Delete(Table table, Row before, boolean cascades) implements Change {}

  /**
   * The removal of all rows.
   *
   * @param relation the target's name of the table or of one of its partitions
   */
  record Truncate(Table table, TableName relation) implements Change {}
}
