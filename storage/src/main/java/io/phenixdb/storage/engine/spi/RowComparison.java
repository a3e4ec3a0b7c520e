package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.column.batch.Batch;
import java.util.List;

/**
 * Compares an index with the rows that a snapshot sees, for {@code CHECK DATABASE}: the rows first,
 * all of them, then the result. Commits continue meanwhile. Confined to one thread.
 */
public interface RowComparison {

  /**
   * Visible rows of a table that the index follows.
   *
   * @param rowIds ids of the rows of {@code rows}, in order
   * @param rows every column of the table; those that the index does not read may be NULL
   */
  void add(long tableId, long[] rowIds, Batch rows);

  /** What is wrong, in sentences; empty when the index has exactly these rows. */
  List<String> problems();
}
