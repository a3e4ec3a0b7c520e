package io.phenixdb.storage.column.codec;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Codecs of 64-bit floating-point numbers, beside those of their bits ({@link LongBlocks}).
 * Stateless.
 *
 * <ul>
 *   <li>Decimals: what people and instruments write with a few digits is kept as whole numbers over
 *       a common power of ten. Values that do not come back bit for bit are exceptions. The idea is
 *       that of ALP (Afroozeh et al., SIGMOD 2024), which multiplies by two powers instead; one
 *       division is right for every decimal of up to 15 digits, so that one power is enough.
 *   <li>Halves: for other values, exponent, first digits and sign as numbers, which differ little,
 *       and the rest packed. Zero bits at the end that all values have, as those have that were
 *       once 32 bits wide, are left out.
 * </ul>
 */
final class DoubleBlocks {
  static final int DECIMALS = 6;
  static final int HALVES = 7;

  /** Powers of ten up to here are exact. */
  private static final int MAX_EXPONENT = 18;

  private static final int SAMPLES = 32;

  /** A prime that keeps samples from being evenly spaced. */
  private static final int SCATTER = 37;

  /** Bytes of an exception: its value and the way from the one before. */
  private static final int EXCEPTION_BYTES = 10;

  /** Beside the bits of the rest: some value is negative. */
  private static final int SIGNED = 0x80;

  /** Decimals that take more bytes each may be shorter in halves. */
  private static final long MANY_DIGITS_BYTES = 4;

  /** Bits of the rest that halves are tried with, of 64. */
  private static final int[] REST_BITS = {52, 48, 44, 40};

  private static final double[] POWERS = new double[MAX_EXPONENT + 1];

  static {
    for (int i = 0; i <= MAX_EXPONENT; i++) {
      POWERS[i] = Double.parseDouble("1e" + i);
    }
  }

  private DoubleBlocks() {}

  private static boolean fits(double value, long digits, double power) {
    return Double.doubleToRawLongBits(digits / power) == Double.doubleToRawLongBits(value);
  }

  /**
   * Writes numbers by the codec that is the shortest.
   *
   * @param bits of the doubles
   */
  static void write(long[] bits, int count, ByteWriter out) {
    if (count == 0) { // The elements of arrays that are all empty or NULL
      LongBlocks.write(bits, count, out);
      return;
    }
    ByteWriter best = new ByteWriter(64);
    if (!writeDecimals(bits, count, best) || best.size() > MANY_DIGITS_BYTES * count) {
      ByteWriter halves = new ByteWriter(64);
      writeHalves(bits, count, halves);
      best = shorter(best, halves);
    }
    if (best.size() > (long) Long.BYTES * count || LongBlocks.hasRuns(bits, count)) {
      ByteWriter plain = new ByteWriter(64);
      LongBlocks.write(bits, count, plain);
      best = shorter(best, plain);
    }
    out.putBytes(best.array(), 0, best.size());
  }

  private static ByteWriter shorter(ByteWriter one, ByteWriter other) {
    return one.size() == 0 || other.size() < one.size() ? other : one;
  }

  /** Writes decimals, unless most values are none. */
  private static boolean writeDecimals(long[] bits, int count, ByteWriter out) {
    int exponent = exponent(bits, count);
    if (exponent < 0) {
      return false;
    }
    double power = POWERS[exponent];
    long[] digits = new long[count];
    ByteWriter exceptions = new ByteWriter(64);
    int exceptionCount = 0;
    int last = -1;
    for (int i = 0; i < count; i++) {
      double value = Double.longBitsToDouble(bits[i]);
      digits[i] = (long) Math.rint(value * power);
      if (!fits(value, digits[i], power)) {
        digits[i] = i == 0 ? 0 : digits[i - 1];
        exceptions.putVarLong(i - last - 1L);
        exceptions.putLong(bits[i]);
        last = i;
        exceptionCount++;
      }
    }
    if (exceptionCount > count / 2) {
      return false;
    }
    out.putByte(DECIMALS);
    out.putByte(exponent);
    out.putVarLong(exceptionCount);
    out.putBytes(exceptions.array(), 0, exceptions.size());
    LongBlocks.write(digits, count, out);
    return true;
  }

  /** The power of ten that takes the fewest bytes for a sample, or -1 when none is worth it. */
  private static int exponent(long[] bits, int count) {
    int samples = Math.min(SAMPLES, count);
    int best = -1;
    long bestBits = (long) Long.SIZE * samples;
    for (int exponent = 0; exponent <= MAX_EXPONENT; exponent++) {
      long cost = cost(POWERS[exponent], bits, count, samples);
      if (cost < bestBits) {
        best = exponent;
        bestBits = cost;
      }
    }
    return best;
  }

  private static long cost(double power, long[] bits, int count, int samples) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    int exceptions = 0;
    int step = count / samples;
    for (int i = 0; i < samples; i++) {
      // Not at even distances: numbers that repeat with them would all look alike.
      double value = Double.longBitsToDouble(bits[i * step + i * SCATTER % step]);
      long digits = (long) Math.rint(value * power);
      if (fits(value, digits, power)) {
        min = Math.min(min, digits);
        max = Math.max(max, digits);
      } else {
        exceptions++;
      }
    }
    int width = exceptions == samples ? 0 : 64 - Long.numberOfLeadingZeros(max - min);
    return (long) width * samples + 8L * EXCEPTION_BYTES * exceptions;
  }

  private static void writeHalves(long[] bits, int count, ByteWriter out) {
    long any = 0;
    for (int i = 0; i < count; i++) {
      any |= bits[i];
    }
    int zeros = Math.min(39, Long.numberOfTrailingZeros(any));
    long[] first = new long[count];
    long[] bestFirst = first;
    int bestRest = 0;
    long bestBytes = Long.MAX_VALUE;
    for (int wanted : REST_BITS) {
      int rest = wanted - zeros;
      if (rest > 0) {
        for (int i = 0; i < count; i++) {
          long high = bits[i] >>> zeros + rest;
          first[i] = any < 0 ? signLast(high, Long.SIZE - zeros - rest) : high;
        }
        long bytes = NumberFrame.of(first, count).bytes() + 8L * BitPacking.words(count, rest);
        if (bytes < bestBytes) {
          bestBytes = bytes;
          bestRest = rest;
          bestFirst = first;
          first = new long[count];
        }
      }
    }
    long[] shifted = new long[count];
    for (int i = 0; i < count; i++) {
      shifted[i] = bits[i] >>> zeros;
    }
    out.putByte(HALVES);
    out.putByte(zeros);
    out.putByte(any < 0 ? bestRest | SIGNED : bestRest);
    LongBlocks.write(bestFirst, count, out);
    long[] words = BitPacking.pack(shifted, count, 0, bestRest);
    out.putLongs(words, 0, words.length);
  }

  /** Puts the highest of this many bits behind the others, so that small and large stay apart. */
  private static long signLast(long first, int width) {
    long mask = -1L >>> Long.SIZE - width;
    return first << 1 & mask | first >>> width - 1;
  }

  private static long signFirst(long first, int width) {
    return first >>> 1 | (first & 1) << width - 1;
  }

  static double[] read(int count, ByteReader in) {
    int codec = in.getByte();
    if (codec == DECIMALS) {
      return readDecimals(count, in);
    }
    long[] bits = codec == HALVES ? readHalves(count, in) : LongBlocks.read(codec, count, in);
    double[] values = new double[count];
    for (int i = 0; i < count; i++) {
      values[i] = Double.longBitsToDouble(bits[i]);
    }
    return values;
  }

  /** Makes numbers ready for being read one at a time. */
  static IntToDoubleFunction open(int count, ByteReader in) {
    int codec = in.getByte();
    switch (codec) {
      case DECIMALS -> {
        double power = power(in);
        Exceptions exceptions = readExceptions(count, in);
        EncodedNumbers digits = LongBlocks.open(count, in);
        return index -> {
          int exception = Arrays.binarySearch(exceptions.positions, index);
          return exception < 0
              ? digits.get(index) / power
              : Double.longBitsToDouble(exceptions.bits[exception]);
        };
      }
      case HALVES -> {
        Cut cut = Cut.read(in);
        EncodedNumbers first = LongBlocks.open(count, in);
        EncodedNumbers rest = LongBlocks.openFrame(0, cut.rest, count, in);
        return index -> Double.longBitsToDouble(cut.join(first.get(index), rest.get(index)));
      }
      default -> {
        EncodedNumbers bits = LongBlocks.open(codec, count, in);
        return index -> Double.longBitsToDouble(bits.get(index));
      }
    }
  }

  private static double power(ByteReader in) {
    int exponent = in.getByte();
    if (exponent > MAX_EXPONENT) {
      throw in.corrupt("decimals over 10 to the " + exponent);
    }
    return POWERS[exponent];
  }

  /** Values that are no decimals: ascending positions, and their bits. */
  private record Exceptions(int[] positions, long[] bits) {}

  private static Exceptions readExceptions(int count, ByteReader in) {
    int exceptions = in.getCount(1 + Long.BYTES);
    int[] positions = new int[exceptions];
    long[] bits = new long[exceptions];
    long last = -1;
    for (int i = 0; i < exceptions; i++) {
      last += in.getVarLong() + 1;
      if (last < i || last >= count) {
        throw in.corrupt("an exception at number " + last);
      }
      positions[i] = (int) last;
      bits[i] = in.getLong();
    }
    return new Exceptions(positions, bits);
  }

  private static double[] readDecimals(int count, ByteReader in) {
    double power = power(in);
    Exceptions exceptions = readExceptions(count, in);
    long[] digits = LongBlocks.read(count, in);
    double[] values = new double[count];
    for (int i = 0; i < count; i++) {
      values[i] = digits[i] / power;
    }
    for (int i = 0; i < exceptions.bits.length; i++) {
      values[exceptions.positions[i]] = Double.longBitsToDouble(exceptions.bits[i]);
    }
    return values;
  }

  /**
   * Where doubles are cut in halves.
   *
   * @param zeros bits at the end that all have and that are left out
   * @param rest bits of the lower half
   * @param signed whether the sign is the last bit of the upper half
   */
  private record Cut(int zeros, int rest, boolean signed) {
    static Cut read(ByteReader in) {
      int zeros = in.getByte();
      int restAndSign = in.getByte();
      int rest = restAndSign & ~SIGNED;
      if (rest < 1 || zeros + rest > 63) {
        throw in.corrupt("doubles cut at bits " + zeros + " and " + rest);
      }
      return new Cut(zeros, rest, restAndSign != rest);
    }

    /** The bits of a double. */
    long join(long first, long last) {
      long high = signed ? signFirst(first, Long.SIZE - zeros - rest) : first;
      return (high << rest | last) << zeros;
    }
  }

  private static long[] readHalves(int count, ByteReader in) {
    Cut cut = Cut.read(in);
    long[] first = LongBlocks.read(count, in);
    int words = BitPacking.words(count, cut.rest);
    long[] bits = BitPacking.unpack(in.getLongs(words), count, 0, cut.rest);
    for (int i = 0; i < count; i++) {
      bits[i] = cut.join(first[i], bits[i]);
    }
    return bits;
  }
}
