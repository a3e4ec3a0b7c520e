package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.column.batch.Batch;
import java.util.function.LongConsumer;

/** The adjacency of a property graph. */
public interface GraphIndex extends DerivedIndex {

  /**
   * Gives the ids of committed rows of an edge table that name a vertex at one end, visible or not.
   * Thread-safe. Takes time in proportion to their number.
   *
   * @param end of this graph
   * @param keys one column a key column, in the layout of the edge table's
   * @param row which row of {@code keys}; without NULLs
   */
  void forEachRow(EdgeEnd end, Batch keys, int row, LongConsumer rowIds);
}
