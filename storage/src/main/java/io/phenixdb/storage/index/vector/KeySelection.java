package io.phenixdb.storage.index.vector;

import java.util.Arrays;

/** Keys that order by a number and carry an index, and the selection of the smallest. */
public final class KeySelection {
  private KeySelection() {}

  /** A key that orders by a number, NaN last, and carries an index. */
  public static long key(float value, int index) {
    int bits = Float.floatToIntBits(value);
    return (long) (bits ^ bits >> 31 & Integer.MAX_VALUE) << 32 | index;
  }

  /** The number that a key orders by. */
  public static float value(long key) {
    int bits = (int) (key >> 32);
    return Float.intBitsToFloat(bits ^ bits >> 31 & Integer.MAX_VALUE);
  }

  /** Brings the {@code wanted} smallest of {@code count} keys to the front, in order. */
  public static void smallest(long[] keys, int count, int wanted) {
    select(keys, count, wanted);
    Arrays.sort(keys, 0, wanted);
  }

  /**
   * Brings the {@code wanted} smallest of {@code count} keys to the front, in any order:
   * quickselect whose inner loop has no branch that depends on the keys. O(count) on average.
   */
  public static void select(long[] keys, int count, int wanted) {
    int low = 0;
    int high = count;
    while (low < wanted && wanted < high) {
      int last = high - 1;
      int pivotAt = pivot(keys, low, last, wanted);
      long pivot = keys[pivotAt];
      keys[pivotAt] = keys[last];
      int smaller = low;
      for (int i = low; i < last; i++) {
        long key = keys[i];
        keys[i] = keys[smaller];
        keys[smaller] = key;
        smaller += key < pivot ? 1 : 0;
      }
      keys[last] = keys[smaller];
      keys[smaller] = pivot;
      if (wanted <= smaller) {
        high = smaller;
      } else {
        low = smaller + 1;
      }
    }
  }

  /**
   * Where one of three keys is: the least of them when few are wanted, else the middle one. They
   * are taken from within, so that keys that are in order are divided well.
   */
  private static int pivot(long[] keys, int low, int last, int wanted) {
    int quarter = (last - low) >>> 2;
    int a = low + quarter;
    int b = (low + last) >>> 1;
    int c = last - quarter;
    if (keys[b] < keys[a]) {
      int swapped = a;
      a = b;
      b = swapped;
    }
    boolean few = (wanted - low) * 4L < last - low;
    if (few) {
      return keys[c] < keys[a] ? c : a;
    }
    return keys[c] < keys[a] ? a : keys[c] < keys[b] ? c : b;
  }
}
