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
   * The part of this filter that so many searches have in common that an index should prepare for
   * them, or null. It accepts a row whenever this filter does. When the same object comes again,
   * this filter accepts no other rows than those that were in the index and accepted the first
   * time.
   */
  default @Nullable RowFilter recurring() {
    return null;
  }

  /** The series that the search belongs to, or null. */
  default @Nullable SearchSeries series() {
    return null;
  }
}
