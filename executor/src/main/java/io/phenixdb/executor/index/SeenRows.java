package io.phenixdb.executor.index;

import io.phenixdb.storage.read.RowIdSet;

/** A set of row ids, those of the transaction's own rows included. Confined to one thread. */
final class SeenRows {
  private final RowIdSet committed = new RowIdSet();
  private final RowIdSet own = new RowIdSet();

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
