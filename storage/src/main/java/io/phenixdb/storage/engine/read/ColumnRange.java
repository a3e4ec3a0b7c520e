package io.phenixdb.storage.engine.read;

import org.jspecify.annotations.Nullable;

/**
 * A range that a column's value must lie in, used to skip blocks by their zone maps. Rows outside
 * may still be returned: the caller filters.
 *
 * <p>Bounds are in the column's layout: Long, Double, or byte[] (the key of an extended value),
 * compared by {@link BoundOrder}. NULL values never match.
 *
 * @param lower inclusive lower bound, or null
 * @param upper inclusive upper bound, or null
 * @param spans in the place of bounds, the times that the value must be among, perhaps NULL; or
 *     null
 */
public record ColumnRange(
    int column, @Nullable Object lower, @Nullable Object upper, @Nullable TimeSpans spans) {
  private static final TimeSpans ONLY_NULL =
      TimeSpans.ofBounds(new long[] {TimeSpans.NULL, TimeSpans.NULL});

  /** The range of NULL alone, for a column of any type. */
  public static ColumnRange ofNull(int column) {
    return new ColumnRange(column, null, null, ONLY_NULL);
  }

  /** All values between two bounds. */
  public ColumnRange(int column, @Nullable Object lower, @Nullable Object upper) {
    this(column, lower, upper, null);
  }
}
