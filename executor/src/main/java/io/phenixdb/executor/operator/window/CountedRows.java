package io.phenixdb.executor.operator.window;

import io.phenixdb.storage.column.batch.ColumnVector;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a value function counts: all, or with IGNORE NULLS those that have a value. Finding
 * the nth of a range takes constant time, however many rows are skipped. Immutable.
 */
final class CountedRows {
  /** The number of counted rows before each row, and then their total; null if all count. */
  private final int @Nullable [] before;

  private final int[] rows;

  CountedRows(ColumnVector values, boolean ignoreNulls) {
    boolean skips = ignoreNulls && values.mayHaveNulls();
    int[] counts = new int[skips ? values.size() + 1 : 1];
    this.rows = new int[counts.length - 1];
    for (int row = 0; row < rows.length; row++) {
      rows[counts[row]] = row;
      counts[row + 1] = counts[row] + (values.isNull(row) ? 0 : 1);
    }
    this.before = skips ? counts : null;
  }

  /** How many of the rows {@code from .. to - 1} count. */
  int count(int from, int to) {
    return rank(to) - rank(from);
  }

  /**
   * The {@code nth} of them (from 1), counted from the end if {@code last}; -1 if they are fewer.
   */
  int find(int from, int to, long nth, boolean last) {
    if (nth > count(from, to)) {
      return -1;
    }
    int rank = (int) (last ? rank(to) - nth : rank(from) + nth - 1);
    return before == null ? rank : rows[rank];
  }

  private int rank(int row) {
    return before == null ? row : before[row];
  }
}
