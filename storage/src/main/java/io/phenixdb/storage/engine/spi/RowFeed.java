package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.engine.read.RowIdSet;

/**
 * The live rows at the opening of a database, for an index that is loaded or rebuilt. Confined to
 * the opening's thread.
 */
public interface RowFeed {

  /** Gives the index all rows of its tables by {@link DerivedIndex#rowsCommitted}. */
  void all();

  /**
   * Gives the index the rows of one table from a row id on. Row ids ascend in the order of commits,
   * so that these are the rows committed after those before the id.
   */
  void from(long tableId, long firstRowId);

  /** The row ids of a table before a limit whose rows stand. */
  RowIdSet standing(long tableId, long rowIdLimit);
}
