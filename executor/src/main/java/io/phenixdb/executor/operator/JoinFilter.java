package io.phenixdb.executor.operator;

import io.phenixdb.executor.value.hash.KeyIndex;
import org.jspecify.annotations.Nullable;

/**
 * The values of a column of layout LONG that a hash join can match. The join passes them to the
 * side that probes, which may leave out other rows and rows with NULL.
 *
 * @param least inclusive
 * @param most inclusive
 * @param keys all the values, or null if only their range is known
 * @param distant whether a join or an aggregation lies between here and the join. Otherwise testing
 *     {@code keys} would only repeat the join's work.
 * @param few all the values, for lookups in system tables, where they may be texts; else null
 */
public record JoinFilter(
    long least, long most, @Nullable KeyIndex keys, boolean distant, @Nullable ScanKeys few) {
  /** A filter for stored tables. */
  public JoinFilter(long least, long most, @Nullable KeyIndex keys, boolean distant) {
    this(least, most, keys, distant, null);
  }

  /** The filter for an input of a join or an aggregation. */
  public JoinFilter further() {
    return new JoinFilter(least, most, keys, true, few);
  }
}
