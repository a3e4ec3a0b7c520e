package io.phenixdb.storage.index.vector;

/** A filter that is asked about many rows at once, with the share that is said to pass. */
public record AskedFilter(RowFilter filter, double share) implements BatchFilter {
  @Override
  public int accepted(long[] rowIds, int count, int[] positions) {
    int accepted = 0;
    for (int i = 0; i < count; i++) {
      if (filter.accepts(rowIds[i])) {
        positions[accepted++] = i;
      }
    }
    return accepted;
  }
}
