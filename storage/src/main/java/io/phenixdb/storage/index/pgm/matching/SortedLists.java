package io.phenixdb.storage.index.pgm.matching;

/** Searches in ascending arrays. Stateless. */
final class SortedLists {
  private SortedLists() {}

  /**
   * The first position from {@code from} on whose value is not less than a value; {@code end} when
   * there is none. O(log d) for a value d positions ahead.
   */
  static int seek(int[] ascending, int from, int end, int value) {
    int low = from;
    int step = 1;
    while (low < end && ascending[low] < value) {
      int next = Math.min(low + step, end);
      if (next == end || ascending[next] >= value) {
        return between(ascending, low + 1, next, value);
      }
      low = next;
      step <<= 1;
    }
    return low;
  }

  /** As above; {@code end} is right unless a position before it is. */
  private static int between(int[] ascending, int from, int end, int value) {
    int low = from;
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ascending[middle] < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
