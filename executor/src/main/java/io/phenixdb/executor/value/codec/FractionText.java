package io.phenixdb.executor.value.codec;

import java.util.stream.LongStream;

/**
 * Writes floats whose magnitude is from 0.001 to below 1, as most components of an embedding are.
 * The text equals that of {@link Float#toString}, and takes a fraction of its time because 64-bit
 * integers are exact in this range. Stateless.
 */
final class FractionText {
  private static final int SIGNIFICAND_BITS = 23;
  private static final long[] POWERS_OF_TEN =
      LongStream.iterate(1, n -> 10 * n).limit(11).toArray();

  private FractionText() {}

  /** Powers of two are left out, because their two neighbours are not equally far away. */
  static boolean covers(float value) {
    return Math.abs(value) >= 1e-3f && Math.abs(value) < 1 && fractionBits(value) != 0;
  }

  private static int fractionBits(float value) {
    return Float.floatToRawIntBits(value) & (1 << SIGNIFICAND_BITS) - 1;
  }

  /** Writes a value that it {@link #covers}, and returns the position after it. */
  static int write(float value, byte[] out, int position) {
    int shift = SIGNIFICAND_BITS - Math.getExponent(value);
    // With so many places, one to ten decimals read back as the value. 1233 / 4096 is log10(2).
    int places = (shift * 1233 >> 12) + 1;
    long ulp = POWERS_OF_TEN[places];
    long scaled = (fractionBits(value) | 1 << SIGNIFICAND_BITS) * ulp;
    long shorter = (int) (scaled + ulp / 2 >> shift) / 10 * 10;
    long nearestEven = scaled + (1L << shift - 1) - 1 + (scaled >> shift & 1) >> shift;
    int digits = (int) (shorter << shift > scaled - ulp / 2 ? shorter : nearestEven);

    out[position] = '-';
    int start = position + (Float.floatToRawIntBits(value) >>> 31);
    out[start] = '0';
    out[start + 1] = '.';
    int end = start + 2 + places;
    for (int at = end - 1; at > start + 1; at--, digits /= 10) {
      out[at] = (byte) ('0' + digits % 10);
    }
    while (out[end - 1] == '0') {
      end--;
    }
    return end;
  }
}
