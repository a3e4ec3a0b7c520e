package io.phenixdb.storage.kernel;

/** The reference: one value after the other. */
final class ScalarLongKernels implements LongKernels {
  static final LongKernels INSTANCE = new ScalarLongKernels();

  private static final long LOW = 0xFFFFFFFFL;

  @Override
  public int between(long[] values, int size, long from, long to, long[] mask) {
    int left = 0;
    for (int start = 0; start < size; start += Long.SIZE) {
      left +=
          mask[start >> 6] == 0
              ? 0
              : between(values, start, Math.min(size, start + Long.SIZE), from, to, mask);
    }
    return left;
  }

  /** The rows of one word. */
  static int between(long[] values, int start, int end, long from, long to, long[] mask) {
    long width = to - from;
    long bits = 0;
    for (int i = start; i < end; i++) {
      // The carry of an unsigned comparison, without a branch that could not be predicted.
      long above = values[i] - from;
      bits |= ((~above | width) & ((above ^ width) | ~(width - above))) >>> 63 << i;
    }
    int word = start >> 6;
    mask[word] &= bits;
    return Long.bitCount(mask[word]);
  }

  @Override
  public int except(long[] values, int size, long value, long[] mask) {
    int left = 0;
    for (int start = 0; start < size; start += Long.SIZE) {
      left += except(values, start, Math.min(size, start + Long.SIZE), value, mask);
    }
    return left;
  }

  /** The rows of one word. */
  static int except(long[] values, int start, int end, long value, long[] mask) {
    long bits = 0;
    for (int i = start; i < end; i++) {
      bits |= (values[i] != value ? 1L : 0L) << i;
    }
    int word = start >> 6;
    mask[word] &= bits;
    return Long.bitCount(mask[word]);
  }

  @Override
  public int less(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    return less(left, right, 0, size, wanted, mask);
  }

  /** The rows from the first of a word on. */
  static int less(long[] left, long[] right, int first, int size, boolean wanted, long[] mask) {
    int kept = 0;
    for (int start = first; start < size; start += Long.SIZE) {
      long bits = 0;
      for (int i = start, end = Math.min(size, start + Long.SIZE); i < end; i++) {
        bits |= (left[i] < right[i] ? 1L : 0L) << i;
      }
      kept += keep(mask, start >> 6, bits, wanted);
    }
    return kept;
  }

  @Override
  public int equal(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    return equal(left, right, 0, size, wanted, mask);
  }

  /** The rows from the first of a word on. */
  static int equal(long[] left, long[] right, int first, int size, boolean wanted, long[] mask) {
    int kept = 0;
    for (int start = first; start < size; start += Long.SIZE) {
      long bits = 0;
      for (int i = start, end = Math.min(size, start + Long.SIZE); i < end; i++) {
        bits |= (left[i] == right[i] ? 1L : 0L) << i;
      }
      kept += keep(mask, start >> 6, bits, wanted);
    }
    return kept;
  }

  /** Keeps some bits of a word, or the others; returns how many are left. */
  static int keep(long[] mask, int word, long bits, boolean wanted) {
    mask[word] &= wanted ? bits : ~bits;
    return Long.bitCount(mask[word]);
  }

  @Override
  public void sum(long[] values, int size, long[] mask, long[] halves) {
    for (int start = 0; start < size; start += Long.SIZE) {
      sum(values, start, mask[start >> 6], halves);
    }
  }

  /** The rows of one word. */
  static void sum(long[] values, int start, long word, long[] halves) {
    for (long bits = word; bits != 0; bits &= bits - 1) {
      long value = values[start + Long.numberOfTrailingZeros(bits)];
      halves[0] += value & LOW;
      halves[1] += value >> 32;
    }
  }

  @Override
  public void compress(long[] values, int size, long[] mask, long[] out) {
    int count = 0;
    for (int start = 0; start < size; start += Long.SIZE) {
      count = compress(values, start, mask[start >> 6], out, count);
    }
  }

  /** The rows of one word, behind those that are there; returns how many are there then. */
  static int compress(long[] values, int start, long word, long[] out, int count) {
    int next = count;
    for (long bits = word; bits != 0; bits &= bits - 1) {
      out[next++] = values[start + Long.numberOfTrailingZeros(bits)];
    }
    return next;
  }
}
