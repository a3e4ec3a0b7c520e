package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a batch that has a few groups, counted once for all aggregates. Where a filter has
 * left out few rows, the positions of the others are sorted by group too, so that columns are
 * summed in place. Confined to one thread, and used for one batch after the other.
 */
final class RowsByGroup {
  private int[] groups = {};
  private int[] sizes = {};
  private int rows;
  private long @Nullable [] mask;

  /** With a mask: the rows that it leaves, group after group. */
  private int[] positions = {};

  /**
   * Advances to the next batch.
   *
   * @param rowGroups the group of each row; kept
   */
  void take(Batch input, int[] rowGroups, int groupCount) {
    int count = input.size();
    int[] counted = new int[groupCount];
    for (int row = 0; row < count; row++) {
      counted[rowGroups[row]]++;
    }
    groups = rowGroups;
    sizes = counted;
    rows = count;
    long[] bits = input.denseMask();
    mask = bits;
    if (bits != null) {
      sort(bits);
    }
  }

  private void sort(long[] bits) {
    if (positions.length < rows) {
      positions = new int[rows];
    }
    int[] next = new int[sizes.length];
    for (int group = 1; group < next.length; group++) {
      next[group] = next[group - 1] + sizes[group - 1];
    }
    for (int word = 0, row = 0; row < rows; word++) {
      for (long left = bits[word]; left != 0; left &= left - 1) {
        positions[next[groups[row++]]++] = word * Long.SIZE + Long.numberOfTrailingZeros(left);
      }
    }
  }

  /** For each group how many rows it has. Not to be changed. */
  int[] sizes() {
    return sizes;
  }

  /** A column of the batch as {@link #sums} wants it; it may have rows that do not count. */
  ColumnVector column(Batch input, int index) {
    return mask == null ? input.column(index) : input.source(index);
  }

  /** For each group the sum of its values; they wrap around. */
  long[] sums(long[] values) {
    long[] sums = new long[sizes.length];
    if (mask == null) {
      for (int row = 0; row < rows; row++) {
        sums[groups[row]] += values[row];
      }
      return sums;
    }
    for (int group = 0, start = 0; group < sums.length; start += sizes[group++]) {
      sums[group] = sum(values, start, start + sizes[group]);
    }
    return sums;
  }

  private long sum(long[] values, int from, int to) {
    long sum = 0;
    for (int i = from; i < to; i++) {
      sum += values[positions[i]];
    }
    return sum;
  }
}
