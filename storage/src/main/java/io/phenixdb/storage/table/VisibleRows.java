package io.phenixdb.storage.table;

import io.phenixdb.storage.engine.read.RowIdSet;

/** The row ids of a table's visible rows. Stateless. */
public final class VisibleRows {
  private VisibleRows() {}

  /** The row ids before a limit whose rows a snapshot sees. O(rows); reads no columns. */
  public static RowIdSet of(TableStore store, long limit, long snapshot) {
    RowIdSet visible = new RowIdSet();
    for (ScanUnit unit : ScanUnit.all(store.contents())) {
      long first = unit.firstRowId();
      int count = unit.count();
      if (first >= limit) {
        continue;
      }
      if (unit.lastRowId() - first == count - 1 && unit.visiblePrefix(snapshot) == count) {
        visible.addRange(first, Math.min(limit, first + count));
        continue;
      }
      for (int row = 0; row < count && unit.rowId(row) < limit; row++) {
        if (unit.begin(row) <= snapshot && snapshot < unit.end(row)) {
          visible.add(unit.rowId(row));
        }
      }
    }
    return visible;
  }
}
