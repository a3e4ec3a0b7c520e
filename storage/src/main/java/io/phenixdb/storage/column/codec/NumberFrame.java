package io.phenixdb.storage.column.codec;

/**
 * The size of a frame-of-reference encoding with exceptions for some numbers. Immutable.
 *
 * @param base the smallest number
 * @param bits of a difference; 0 when all are the same
 * @param exceptions how many differences need more bits
 * @param bytes about how many the numbers take so
 */
record NumberFrame(long base, int bits, int exceptions, long bytes) {
  private static final int HEADER_BYTES = 10;

  /** Bytes of an exception beside its value: the way from the one before. */
  private static final int EXCEPTION_BYTES = 2;

  /** The frame that takes the fewest bytes. */
  static NumberFrame of(long[] values, int count) {
    long min = count == 0 ? 0 : values[0];
    for (int i = 1; i < count; i++) {
      min = Math.min(min, values[i]);
    }
    int[] byBits = widths(values, count, min);
    int widest = 64;
    while (widest > 0 && byBits[widest] == 0) {
      widest--;
    }
    int best = widest;
    int bestExceptions = 0;
    long bestBytes = bytes(count, widest);
    int exceptions = 0;
    long exceptionBytes = 0;
    for (int bits = widest - 1; bits >= 0; bits--) {
      exceptions += byBits[bits + 1];
      exceptionBytes += (long) byBits[bits + 1] * (EXCEPTION_BYTES + (bits + 7) / 7);
      long bytes = bytes(count, bits) + exceptionBytes;
      if (bytes < bestBytes) {
        best = bits;
        bestExceptions = exceptions;
        bestBytes = bytes;
      }
    }
    return new NumberFrame(min, best, bestExceptions, bestBytes);
  }

  /** How many differences need each number of bits. */
  private static int[] widths(long[] values, int count, long min) {
    // Neighbours mostly have one width. With separate counters their increments overlap.
    int[] even = new int[Long.SIZE + 1];
    int[] odd = new int[Long.SIZE + 1];
    for (int i = 1; i < count; i += 2) {
      even[width(values[i - 1] - min)]++;
      odd[width(values[i] - min)]++;
    }
    if (count % 2 == 1) {
      even[width(values[count - 1] - min)]++;
    }
    for (int bits = 0; bits <= Long.SIZE; bits++) {
      even[bits] += odd[bits];
    }
    return even;
  }

  private static int width(long difference) {
    return Long.SIZE - Long.numberOfLeadingZeros(difference);
  }

  private static long bytes(int count, int bits) {
    return bits == 64 ? 1 + 8L * count : HEADER_BYTES + 8L * BitPacking.words(count, bits);
  }
}
