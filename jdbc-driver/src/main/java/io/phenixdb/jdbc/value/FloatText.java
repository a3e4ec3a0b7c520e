package io.phenixdb.jdbc.value;

import java.math.BigDecimal;
import java.util.Locale;

/**
 * PostgreSQL's text of floating-point numbers, such as {@code 2}, {@code 0.5} and {@code 1e+15}.
 */
final class FloatText {
  private static final int FLOAT_DIGITS = 6;
  private static final int DOUBLE_DIGITS = 15;
  private static final int SMALLEST_PLAIN_EXPONENT = -4;

  private FloatText() {}

  static String of(float value) {
    return fromJava(Float.toString(value), Math.abs(value) < 1e6, FLOAT_DIGITS);
  }

  static String of(double value) {
    return fromJava(Double.toString(value), true, DOUBLE_DIGITS);
  }

  /** Both write the same digits, but use an exponent for different magnitudes. */
  private static String fromJava(String text, boolean mayBePlain, int plainDigits) {
    if (text.endsWith("N") || text.endsWith("y")) {
      return text; // NaN or an infinity
    }
    if (mayBePlain && text.indexOf('E') < 0) {
      return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
    BigDecimal number = new BigDecimal(text).stripTrailingZeros();
    int exponent = number.precision() - number.scale() - 1;
    return exponent >= SMALLEST_PLAIN_EXPONENT && exponent < plainDigits
        ? number.toPlainString()
        : String.format(
            Locale.ROOT, "%se%+03d", number.scaleByPowerOfTen(-exponent).toPlainString(), exponent);
  }
}
