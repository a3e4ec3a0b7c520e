package io.phenixdb.storage.column.type;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The values of NUMERIC. A finite one is a BigDecimal whose scale is not negative; NaN and the
 * infinities are Doubles. NaN equals itself and is above all other values.
 *
 * <p>The key begins with three bytes for the sign and the exponent. The significant digits follow
 * in base 100. The tail counts the trailing zeros after the decimal point. Stateless.
 */
public final class Numerics {
  /** The most digits before the point. */
  public static final int MAX_WHOLE_DIGITS = 131_072;

  /** The most digits behind the point. */
  public static final int MAX_SCALE = 16_383;

  /** The largest precision that a type can declare. */
  public static final int MAX_PRECISION = 1_000;

  private static final int HEADER_BYTES = 3;
  private static final int NEGATIVE_INFINITY = 0;
  private static final int ZERO = 0x800000;
  private static final int INFINITY = 0xfffffe;
  private static final int NAN = 0xffffff;
  private static final int EXPONENT_BIAS = 0x10000;

  /** Ends the digits of a negative number, so that fewer digits sort higher. */
  private static final byte END_OF_NEGATIVE = 100;

  /** So many pairs of digits always fit a long. */
  private static final int LONG_PAIRS = 9;

  private static final long COMPACT_LIMIT = 1_000_000_000_000_000_000L;
  private static final long[] POWERS =
      LongStream.iterate(1, power -> 10 * power).limit(2L * LONG_PAIRS + 1).toArray();

  /** The longest stored form of a number of up to 18 digits. */
  public static final int MAX_COMPACT_BYTES = HEADER_BYTES + LONG_PAIRS + 3;

  private Numerics() {}

  /** The stored form of a BigDecimal, or of a Double that is not finite; 22003 out of range. */
  public static byte[] encode(Number number) {
    if (!(number instanceof BigDecimal value)) {
      double special = number.doubleValue();
      assert !Double.isFinite(special) : special;
      int header = Double.isNaN(special) ? NAN : special > 0 ? INFINITY : NEGATIVE_INFINITY;
      return ExtendedValues.of(key(header, 0));
    }
    requireInRange(value);
    int scale = Math.max(0, value.scale());
    if (value.signum() == 0) {
      return ExtendedValues.of(key(ZERO, 0), zeros(scale));
    }
    if (value.precision() <= 2 * LONG_PAIRS && value.scale() == scale && scale < 0xff) {
      byte[] out = new byte[MAX_COMPACT_BYTES];
      return Arrays.copyOf(out, encode(value.scaleByPowerOfTen(scale).longValue(), scale, out));
    }
    BigInteger magnitude = value.unscaledValue().abs();
    String digits =
        magnitude.bitLength() <= Long.SIZE
            ? Long.toUnsignedString(magnitude.longValue())
            : magnitude.toString();
    int significant = digits.length();
    while (digits.charAt(significant - 1) == '0') {
      significant--;
    }
    int exponent = digits.length() - value.scale();
    byte[] key = key(value.signum(), exponent, digits, significant);
    return ExtendedValues.of(key, zeros(scale - Math.max(0, significant - exponent)));
  }

  /** Whether {@link #encode(long, int, byte[])} takes an unscaled value. */
  public static boolean isCompact(long unscaled) {
    return unscaled > -COMPACT_LIMIT && unscaled < COMPACT_LIMIT;
  }

  /**
   * Writes the stored form of a {@link #isCompact compact} number without allocating.
   *
   * @param scale 0 to 255
   * @param out at least {@value #MAX_COMPACT_BYTES} bytes
   * @return the length of the stored form
   */
  public static int encode(long unscaled, int scale, byte[] out) {
    long digits = Math.abs(unscaled);
    int stripped = 0;
    for (; digits != 0 && digits % 10 == 0; digits /= 10) {
      stripped++;
    }
    int significant = 0;
    while (digits >= POWERS[significant]) {
      significant++;
    }
    int header = ZERO + Long.signum(unscaled) * (EXPONENT_BIAS + significant + stripped - scale);
    out[0] = (byte) (header >> 16);
    out[1] = (byte) (header >> 8);
    out[2] = (byte) header;
    int length = HEADER_BYTES + (significant + 1) / 2;
    digits *= significant % 2 == 0 ? 1 : 10;
    for (int i = length - 1; i >= HEADER_BYTES; i--, digits /= 100) {
      out[i] = (byte) (unscaled < 0 ? 99 - digits % 100 : digits % 100);
    }
    if (unscaled < 0) {
      out[length++] = END_OF_NEGATIVE;
    }
    int zeros = unscaled == 0 ? scale : Math.min(scale, stripped);
    if (zeros > 0) {
      out[length++] = (byte) zeros;
    }
    out[length] = (byte) Integer.signum(zeros); // The length of the tail.
    return length + 1;
  }

  /** Raises 22003 for a number with more digits than NUMERIC has. */
  public static void requireInRange(BigDecimal value) {
    long whole = value.signum() == 0 ? 0 : (long) value.precision() - value.scale();
    if (whole > MAX_WHOLE_DIGITS || value.scale() > MAX_SCALE) {
      throw overflow();
    }
  }

  /** 22003 for a result with more digits than NUMERIC has. */
  public static DatabaseException overflow() {
    return new DatabaseException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "a NUMERIC has at most "
            + MAX_WHOLE_DIGITS
            + " digits before the point and "
            + MAX_SCALE
            + " behind it");
  }

  /** The key of {@code 0.digits} times ten to the exponent. */
  private static byte[] key(int sign, int exponent, String digits, int significant) {
    int pairs = (significant + 1) / 2;
    byte[] key = key(ZERO + sign * (EXPONENT_BIAS + exponent), pairs + (sign < 0 ? 1 : 0));
    for (int i = 0; i < pairs; i++) {
      int low = 2 * i + 1 < significant ? digits.charAt(2 * i + 1) - '0' : 0;
      int pair = (digits.charAt(2 * i) - '0') * 10 + low;
      key[HEADER_BYTES + i] = (byte) (sign < 0 ? 99 - pair : pair);
    }
    if (sign < 0) {
      key[key.length - 1] = END_OF_NEGATIVE;
    }
    return key;
  }

  private static byte[] key(int header, int digitBytes) {
    byte[] key = new byte[HEADER_BYTES + digitBytes];
    key[0] = (byte) (header >> 16);
    key[1] = (byte) (header >> 8);
    key[2] = (byte) header;
    return key;
  }

  private static byte[] zeros(int count) {
    if (count == 0) {
      return new byte[0];
    }
    return count <= 0xff
        ? new byte[] {(byte) count}
        : new byte[] {(byte) (count >> 8), (byte) count};
  }

  /** The number of a stored form. */
  public static Number decode(byte[] value) {
    return decode(value, 0, value.length);
  }

  /** The number of the stored form in {@code bytes[start .. end)}. */
  public static Number decode(byte[] bytes, int start, int end) {
    int header =
        (bytes[start] & 0xff) << 16 | (bytes[start + 1] & 0xff) << 8 | (bytes[start + 2] & 0xff);
    if (header == NAN) {
      return Double.NaN;
    } else if (header == INFINITY || header == NEGATIVE_INFINITY) {
      return header == INFINITY ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
    }
    int keyEnd = ExtendedValues.keyEnd(bytes, end);
    int zeros = 0;
    for (int i = keyEnd; i < end - 1; i++) {
      zeros = zeros << 8 | (bytes[i] & 0xff);
    }
    if (header == ZERO) {
      return BigDecimal.valueOf(0, zeros);
    }
    boolean negative = header < ZERO;
    int exponent = Math.abs(header - ZERO) - EXPONENT_BIAS;
    int from = start + HEADER_BYTES;
    int to = negative ? keyEnd - 1 : keyEnd;
    int significant = 2 * (to - from) - (pair(bytes[to - 1], negative) % 10 == 0 ? 1 : 0);
    int scale = Math.max(0, significant - exponent) + zeros;
    if (exponent + scale <= 2 * LONG_PAIRS) {
      long whole = compactDigits(bytes, from, to, negative);
      int shift = exponent + scale - 2 * (to - from);
      long unscaled = shift < 0 ? whole / 10 : whole * POWERS[shift];
      return BigDecimal.valueOf(negative ? -unscaled : unscaled, scale);
    }
    int lowDigits = exponent + scale - 2 * LONG_PAIRS;
    if (to - from > LONG_PAIRS && lowDigits < 2 * LONG_PAIRS) {
      // A quotient has about 20 digits. Two longs hold them, and need no division to be joined.
      int middle = from + LONG_PAIRS;
      long rest = compactDigits(bytes, middle, to, negative);
      int shift = lowDigits - 2 * (to - middle);
      BigInteger unscaled =
          BigInteger.valueOf(compactDigits(bytes, from, middle, negative))
              .multiply(BigInteger.valueOf(POWERS[lowDigits]))
              .add(BigInteger.valueOf(shift < 0 ? rest / 10 : rest * POWERS[shift]));
      return new BigDecimal(negative ? unscaled.negate() : unscaled, scale);
    }
    BigDecimal magnitude =
        digits(bytes, from, to, negative).scaleByPowerOfTen(exponent - 2 * (to - from));
    BigDecimal scaled = magnitude.setScale(scale, RoundingMode.UNNECESSARY);
    return negative ? scaled.negate() : scaled;
  }

  private static int pair(byte stored, boolean negative) {
    return negative ? 99 - stored : stored;
  }

  /** The integer of some pairs of digits. Halving keeps long numbers below quadratic time. */
  private static BigDecimal digits(byte[] bytes, int from, int to, boolean negative) {
    if (to - from > LONG_PAIRS) {
      int middle = (from + to) >>> 1;
      return digits(bytes, from, middle, negative)
          .movePointRight(2 * (to - middle))
          .add(digits(bytes, middle, to, negative));
    }
    return BigDecimal.valueOf(compactDigits(bytes, from, to, negative));
  }

  private static long compactDigits(byte[] bytes, int from, int to, boolean negative) {
    long value = 0;
    for (int i = from; i < to; i++) {
      value = value * 100 + pair(bytes[i], negative);
    }
    return value;
  }

  /** The text of a number: all of its digits, or NaN, Infinity or -Infinity. */
  public static String text(Number number) {
    return number instanceof BigDecimal finite ? finite.toPlainString() : number.toString();
  }
}
