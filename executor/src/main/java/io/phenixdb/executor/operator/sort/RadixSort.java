package io.phenixdb.executor.operator.sort;

/**
 * A stable sort of row positions by unsigned longs, digit by digit from the highest. The rows with
 * one first digit fit the processor's cache better than all do, and threads sort them
 * independently.
 *
 * <p>Source: D. Knuth, The Art of Computer Programming 3, 5.2.5 (sorting by distribution).
 */
final class RadixSort {
  private static final int DIGIT_BITS = 8;
  private static final int INSERTION_LIMIT = 32;

  private final long[] keys;
  private final int[] positions;
  private final Ties ties;

  /** Orders the rows whose keys are equal. */
  @FunctionalInterface
  interface Ties {
    void sort(int[] positions, int from, int to);
  }

  /** Where the rows of a range are put while they are distributed. */
  private static final class Scratch {
    final long[] keys;
    final int[] positions;

    Scratch(int size) {
      keys = new long[size];
      positions = new int[size];
    }
  }

  private RadixSort(int size, Ties ties) {
    this.keys = new long[size];
    this.positions = new int[size];
    this.ties = ties;
  }

  /**
   * The positions of the keys in ascending order.
   *
   * @param bits in which keys may differ, from the lowest on
   * @param ties called for disjoint ranges, perhaps by several threads
   */
  static int[] sort(long[] keys, int bits, Ties ties, Tasks tasks) {
    RadixSort sort = new RadixSort(keys.length, ties);
    int digitBits = Math.min(bits, DIGIT_BITS);
    int shift = bits - digitBits;
    int[] ends = starts(keys, 0, keys.length, shift, digitBits);
    for (int row = 0; row < keys.length; row++) {
      int at = ends[(int) (keys[row] >>> shift) & ends.length - 1]++;
      sort.keys[at] = keys[row];
      sort.positions[at] = row;
    }
    tasks.run(
        ends.length,
        digit -> sort.sortBucket(digit == 0 ? 0 : ends[digit - 1], ends[digit], shift));
    return sort.positions;
  }

  private void sortBucket(int from, int to, int bits) {
    if (bits > 0 && to - from > 1) {
      sortRange(from, to, bits, new Scratch(to - from));
    }
    for (int first = from, next; first < to; first = next) {
      next = first + 1;
      while (next < to && keys[next] == keys[first]) {
        next++;
      }
      if (next - first > 1) {
        ties.sort(positions, first, next);
      }
    }
  }

  private void sortRange(int from, int to, int bits, Scratch scratch) {
    int size = to - from;
    if (size <= INSERTION_LIMIT) {
      insert(from, to);
      return;
    }
    int digitBits = Math.min(Math.min(bits, DIGIT_BITS), 30 - Integer.numberOfLeadingZeros(size));
    int shift = bits - digitBits;
    int[] ends = starts(keys, from, to, shift, digitBits);
    for (int i = from; i < to; i++) {
      int at = ends[(int) (keys[i] >>> shift) & ends.length - 1]++;
      scratch.keys[at] = keys[i];
      scratch.positions[at] = positions[i];
    }
    System.arraycopy(scratch.keys, 0, keys, from, size);
    System.arraycopy(scratch.positions, 0, positions, from, size);
    for (int digit = 0, start = 0; shift > 0 && digit < ends.length; start = ends[digit++]) {
      if (ends[digit] - start > 1) {
        sortRange(from + start, from + ends[digit], shift, scratch);
      }
    }
  }

  private void insert(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      long key = keys[i];
      int position = positions[i];
      int at = i;
      for (; at > from && Long.compareUnsigned(keys[at - 1], key) > 0; at--) {
        keys[at] = keys[at - 1];
        positions[at] = positions[at - 1];
      }
      keys[at] = key;
      positions[at] = position;
    }
  }

  /** For each digit, how many keys of a range have a smaller one. */
  private static int[] starts(long[] keys, int from, int to, int shift, int digitBits) {
    int[] counts = new int[1 << digitBits];
    for (int i = from; i < to; i++) {
      counts[(int) (keys[i] >>> shift) & counts.length - 1]++;
    }
    for (int digit = 0, next = 0; digit < counts.length; digit++) {
      int count = counts[digit];
      counts[digit] = next;
      next += count;
    }
    return counts;
  }
}
