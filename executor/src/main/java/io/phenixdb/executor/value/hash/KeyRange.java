package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.LongColumn;
import org.jspecify.annotations.Nullable;

/**
 * The range of the keys in a column, NULL left out.
 *
 * @param places how many values the range has, both ends included
 */
public record KeyRange(long least, long places) {

  /** The range, or null when there is no key or more places than a long counts. */
  public static @Nullable KeyRange of(LongColumn column) {
    long least = Long.MAX_VALUE;
    long most = Long.MIN_VALUE;
    boolean nullable = column.mayHaveNulls();
    for (int row = 0; row < column.size(); row++) {
      if (!nullable || !column.isNull(row)) {
        least = Math.min(least, column.get(row));
        most = Math.max(most, column.get(row));
      }
    }
    long places = most - least + 1;
    return least <= most && places > 0 ? new KeyRange(least, places) : null;
  }
}
