package io.phenixdb.storage.index.vector;

import org.jspecify.annotations.Nullable;

/**
 * Decides row by row whether a candidate counts: snapshot visibility, a filter's rows, or both.
 * Called often; must not allocate.
 */
@FunctionalInterface
public interface RowFilter {
  /** Accepts every row. */
  RowFilter ALL = rowId -> true;

  boolean accepts(long rowId);

  /** The estimated selectivity, above 0; 1 if unknown. */
  default double share() {
    return 1;
  }

  /**
   * The part of this filter that searches to come have in common, for an index that prepares for
   * them; null where none are expected. It accepts a row whenever this filter does. When the same
   * object comes again, this filter accepts no other rows than those that were in the index and
   * accepted the first time.
   */
  default @Nullable RowFilter recurring() {
    return null;
  }

  /**
   * Identifies a series of searches for more and more rows with the same query, accuracy and
   * filters, or is null. An index may resume the previous search of the series.
   */
  default @Nullable Object series() {
    return null;
  }
}
