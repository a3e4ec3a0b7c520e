package io.phenixdb.executor.value.codec;

import java.math.BigDecimal;

/**
 * The text of floating-point numbers as PostgreSQL has it: the shortest that reads back equal, with
 * an exponent for the very small and the very large. Stateless.
 */
public final class PostgresNumbers {
  private static final int SMALLEST_EXPONENT = -4;
  private static final int LARGEST_DOUBLE = 15;
  private static final int LARGEST_FLOAT = 6;

  private PostgresNumbers() {}

  /** The text of a DOUBLE. */
  public static String of(double value) {
    return value == (long) value && Math.abs(value) < 1e15 && !isNegativeZero(value)
        ? Long.toString((long) value)
        : of(Double.toString(value), LARGEST_DOUBLE);
  }

  /** The text of a REAL. */
  public static String of(float value) {
    return value == (int) value && Math.abs(value) < 1e6f && !isNegativeZero(value)
        ? Integer.toString((int) value)
        : of(Float.toString(value), LARGEST_FLOAT);
  }

  /** Appends the text of a REAL. */
  static void append(StringBuilder text, float value) {
    if (Math.abs(value) >= 1e-3f && Math.abs(value) < 1) {
      text.append(value); // Java writes these alike.
    } else {
      text.append(of(value));
    }
  }

  private static boolean isNegativeZero(double value) {
    return value == 0 && 1 / value < 0;
  }

  /** Java's text has the right digits. */
  private static String of(String text, int largest) {
    char last = text.charAt(text.length() - 1);
    if (last < '0' || last > '9') {
      return text; // NaN, Infinity, -Infinity
    }
    if (text.equals("-0.0")) {
      return "-0";
    }
    BigDecimal exact = new BigDecimal(text).stripTrailingZeros();
    int exponent = exact.precision() - exact.scale() - 1;
    if (exponent >= SMALLEST_EXPONENT && exponent < largest) {
      return exact.toPlainString();
    }
    String digits = exact.unscaledValue().abs().toString();
    return (exact.signum() < 0 ? "-" : "")
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
