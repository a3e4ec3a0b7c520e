package io.phenixdb.storage.index.vector;

/** A filter that an index may prepare for. */
record RecurringFilter(RowFilter rows, double share) implements RowFilter {
  @Override
  public boolean accepts(long rowId) {
    return rows.accepts(rowId);
  }

  @Override
  public RowFilter recurring() {
    return rows;
  }
}
