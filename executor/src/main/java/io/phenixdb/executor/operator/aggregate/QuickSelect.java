package io.phenixdb.executor.operator.aggregate;

import java.util.Arrays;

/** Finds an order statistic without sorting: Hoare's selection, expected O(n). Stateless. */
final class QuickSelect {
  /** Shorter ranges are sorted. */
  private static final int MIN_PARTITIONED = 32;

  private QuickSelect() {}

  /**
   * Moves the value of a rank to where it would be if the range from {@code from} up to {@code to}
   * were sorted. No value before it is larger, and none after it is smaller.
   */
  static void place(long[] values, int from, int to, int rank) {
    int low = from;
    int high = to - 1;
    // After many bad pivots, sorting the rest keeps the time within O(n log n).
    int rounds = 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
    while (high - low >= MIN_PARTITIONED && rounds-- > 0) {
      int split = partition(values, low, high);
      if (rank <= split) {
        high = split;
      } else {
        low = split + 1;
      }
    }
    Arrays.sort(values, low, high + 1);
  }

  /** Returns a position up to which no value is larger than any value after it. */
  private static int partition(long[] values, int low, int high) {
    long first = values[low];
    long middle = values[(low + high) >>> 1];
    long pivot = Math.clamp(values[high], Math.min(first, middle), Math.max(first, middle));
    int left = low - 1;
    int right = high + 1;
    while (true) {
      do {
        left++;
      } while (values[left] < pivot);
      do {
        right--;
      } while (values[right] > pivot);
      if (left >= right) {
        return right;
      }
      long swapped = values[left];
      values[left] = values[right];
      values[right] = swapped;
    }
  }
}
