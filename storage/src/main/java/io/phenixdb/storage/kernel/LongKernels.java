package io.phenixdb.storage.kernel;

/**
 * Loops over longs under a bit mask, a bit a row: what filters, sums and copies of filtered columns
 * are made of. Row {@code i} is bit {@code i & 63} of word {@code i >> 6}; bits behind the last row
 * are 0. Stateless and thread-safe.
 */
public interface LongKernels {

  /** The kernels for this machine: over the Vector API where that is there and pays. */
  static LongKernels best() {
    return WarmingLongKernels.OF_PROCESS;
  }

  /**
   * Clears the bits of values outside a range.
   *
   * @param values at least {@code size}
   * @param from the least value that stays; at most {@code to}
   * @return how many bits are left
   */
  int between(long[] values, int size, long from, long to, long[] mask);

  /**
   * Clears the bits of values that equal one.
   *
   * @return how many bits are left
   */
  int except(long[] values, int size, long value, long[] mask);

  /**
   * Keeps the bits of the rows whose left value is less than the right one, or of the others.
   *
   * @param wanted whether it has to be less
   * @return how many bits are left
   */
  int less(long[] left, long[] right, int size, boolean wanted, long[] mask);

  /** As {@link #less}, for equal values. */
  int equal(long[] left, long[] right, int size, boolean wanted, long[] mask);

  /**
   * Adds the values under the mask, each split into its low 32 bits, unsigned, and the rest, so
   * that 2^31 of them cannot overflow: their sum is {@code halves[1] * 2^32 + halves[0]}.
   *
   * @param halves of length two
   */
  void sum(long[] values, int size, long[] mask, long[] halves);

  /**
   * Copies the values under the mask to the front of an array.
   *
   * @param out room for all of them
   */
  void compress(long[] values, int size, long[] mask, long[] out);
}
