package io.phenixdb.storage.index.vector;

/** A filter that can list its rows. */
public interface RowSubset extends RowFilter {
  /** Up to this many rows are never searched for in a tree, because looking at each costs less. */
  int FEW = 2500;

  /** An upper bound of the number of accepted rows. */
  long size();

  /** Distinct row ids that include all accepted ones. O(size). */
  long[] toArray();

  /**
   * Whether {@link #toArray} has a row. These rows are also the {@link #recurring} part, if there
   * is one.
   */
  default boolean contains(long rowId) {
    return accepts(rowId);
  }
}
