package io.phenixdb.storage.column.batch;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Null bitmaps: bit {@code row & 63} of word {@code row >> 6} is set when the row is NULL; no
 * bitmap means no nulls.
 */
public final class NullBits {
  private NullBits() {}

  /** Words that a bitmap over this many rows needs. */
  public static int words(int size) {
    return (size + 63) >> 6;
  }

  /** Whether the row is null in the bitmap. */
  public static boolean isNull(long @Nullable [] nulls, int row) {
    return nulls != null && (nulls[row >> 6] & (1L << row)) != 0;
  }

  /** Marks the row null. */
  public static void set(long[] nulls, int row) {
    nulls[row >> 6] |= 1L << row;
  }

  /** A mask with a bit set for each of this many rows. */
  public static long[] all(int size) {
    long[] mask = new long[words(size)];
    Arrays.fill(mask, -1);
    if ((size & 63) != 0) {
      mask[mask.length - 1] = (1L << size) - 1;
    }
    return mask;
  }

  /** Writes the positions of the {@code count} bits that are set in a mask, ascending. */
  public static void positions(long[] mask, int count, int[] positions) {
    int next = 0;
    for (int word = 0; next < count; word++) {
      for (long bits = mask[word]; bits != 0; bits &= bits - 1) {
        positions[next++] = (word << 6) + Long.numberOfTrailingZeros(bits);
      }
    }
  }

  /** Clears the bits of the rows that are null in a mask of rows. */
  public static void clear(long[] mask, long @Nullable [] nulls) {
    if (nulls != null) {
      for (int i = 0; i < mask.length; i++) {
        mask[i] &= ~nulls[i];
      }
    }
  }

  /** The rows that are null in either bitmap; may return an argument unchanged. */
  public static long @Nullable [] or(long @Nullable [] left, long @Nullable [] right, int size) {
    if (left == null) {
      return right;
    }
    if (right == null) {
      return left;
    }
    long[] out = new long[words(size)];
    for (int i = 0; i < out.length; i++) {
      out[i] = left[i] | right[i];
    }
    return out;
  }

  /** The bitmap of the rows at the given positions; a negative position is null. */
  public static long @Nullable [] gather(long @Nullable [] nulls, int[] positions, int count) {
    if (!anyNegative(positions, count)) {
      return gatherPresent(nulls, positions, count);
    }
    long[] out = new long[words(count)];
    long any = 0;
    for (int first = 0; first < count; first += Long.SIZE) {
      long word = 0;
      for (int i = first; i < Math.min(count, first + Long.SIZE); i++) {
        int position = positions[i];
        int row = position & ~(position >> 31);
        long bit = nulls == null || nulls.length == 0 ? 0 : nulls[row >> 6] >>> row & 1;
        word |= (bit | position >>> 31) << i;
      }
      out[first >> 6] = word;
      any |= word;
    }
    return any == 0 ? null : out;
  }

  /** As {@link #gather}, where no position is negative. */
  static long @Nullable [] gatherPresent(long @Nullable [] nulls, int[] positions, int count) {
    if (nulls == null) {
      return null;
    }
    long[] out = new long[words(count)];
    long any = 0;
    for (int number = 0; number < out.length; number++) {
      int first = number * Long.SIZE;
      long word = 0;
      for (int i = Math.min(count, first + Long.SIZE) - 1; i >= first; i--) {
        int row = positions[i];
        word = word << 1 | nulls[row >> 6] >>> row & 1;
      }
      out[number] = word;
      any |= word;
    }
    return any == 0 ? null : out;
  }

  /** Without a branch, so that the compiler takes many at once. */
  static boolean anyNegative(int[] positions, int count) {
    int all = 0;
    for (int i = 0; i < count; i++) {
      all |= positions[i];
    }
    return all < 0;
  }

  /** The first NULL row in {@code [from, end)}, or {@code end}. */
  public static int next(long @Nullable [] nulls, int from, int end) {
    for (int row = from; nulls != null && row < end; row = (row | 63) + 1) {
      long rest = nulls[row >>> 6] >>> row;
      if (rest != 0) {
        return Math.min(end, row + Long.numberOfTrailingZeros(rest));
      }
    }
    return end;
  }
}
