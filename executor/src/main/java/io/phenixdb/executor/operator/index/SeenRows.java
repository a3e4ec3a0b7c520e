package io.phenixdb.executor.operator.index;

import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.Arrays;

/** A set of row ids, those of the transaction's own rows included. Confined to one thread. */
final class SeenRows {
  private final RowIdSet committed = new RowIdSet();
  private final RowIdSet own = new RowIdSet();

  /** All rows of a source. */
  static SeenRows of(Candidates.RowIds source) {
    SeenRows rows = new SeenRows();
    long[] rowIds = new long[256];
    for (int read; (read = source.next(rowIds, rowIds.length)) > 0; ) {
      Arrays.stream(rowIds, 0, read).forEach(rows::add);
    }
    return rows;
  }

  /** Adds a row; false when it was there. */
  boolean add(long rowId) {
    if (contains(rowId)) {
      return false;
    }
    (rowId < 0 ? own : committed).add(Math.abs(rowId));
    return true;
  }

  boolean contains(long rowId) {
    return (rowId < 0 ? own : committed).accepts(Math.abs(rowId));
  }
}
