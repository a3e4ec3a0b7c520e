package io.phenixdb.storage.index.vector;

import java.util.Arrays;

/** A filter of some rows, whose ids ascend. */
public record ListedRows(long[] toArray, double share) implements RowSubset {
  @Override
  public long size() {
    return toArray.length;
  }

  @Override
  public boolean accepts(long rowId) {
    return Arrays.binarySearch(toArray, rowId) >= 0;
  }
}
