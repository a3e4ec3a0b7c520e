package io.phenixdb.executor.function.numeric;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.Numerics;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The four operations and the remainder. NaN and the infinities behave as in IEEE 754. Stateless.
 */
public final class NumericArithmetic {
  /** The significant digits that an inexact result has at least. */
  static final int SIGNIFICANT_DIGITS = 16;

  /** The largest scale that is chosen for an inexact result. */
  static final int MAX_CHOSEN_SCALE = 1_000;

  /** PostgreSQL estimates the sizes of results in groups of this many digits. */
  static final int GROUP_DIGITS = 4;

  private NumericArithmetic() {}

  /** The exact sum. */
  public static Number add(Number left, Number right) {
    return left instanceof BigDecimal a && right instanceof BigDecimal b
        ? a.add(b)
        : (Number) (sign(left) + sign(right));
  }

  static Number subtract(Number left, Number right) {
    return add(left, negate(right));
  }

  static Number negate(Number value) {
    return value instanceof BigDecimal finite ? finite.negate() : (Number) (-value.doubleValue());
  }

  /** The product, which is exact up to the largest scale. */
  public static Number multiply(Number left, Number right) {
    if (!(left instanceof BigDecimal a && right instanceof BigDecimal b)) {
      return sign(left) * sign(right);
    }
    BigDecimal product = a.multiply(b);
    return product.setScale(Math.min(product.scale(), Numerics.MAX_SCALE), RoundingMode.HALF_UP);
  }

  /** The quotient with the scale of {@link #quotientScale}; 22012 for a zero divisor. */
  public static Number divide(Number left, Number right) {
    requireDivisor(left, right);
    return left instanceof BigDecimal a && right instanceof BigDecimal b
        ? a.divide(b, quotientScale(a, b), RoundingMode.HALF_UP)
        : special(sign(left) / sign(right));
  }

  /** The quotient without its fraction. */
  static Number quotient(Number left, Number right) {
    requireDivisor(left, right);
    return left instanceof BigDecimal a && right instanceof BigDecimal b
        ? a.divide(b, 0, RoundingMode.DOWN)
        : special(sign(left) / sign(right));
  }

  static Number modulo(Number left, Number right) {
    requireDivisor(left, right);
    if (left instanceof BigDecimal a && right instanceof BigDecimal b) {
      return a.subtract(a.divide(b, 0, RoundingMode.DOWN).multiply(b));
    }
    return left instanceof BigDecimal && !isNaN(right) ? left : (Number) Double.NaN;
  }

  private static void requireDivisor(Number dividend, Number divisor) {
    if (sign(divisor) == 0 && !isNaN(dividend)) {
      throw Errors.divisionByZero();
    }
  }

  /** A finite number's sign, or the special value itself. Both decide a special result. */
  static double sign(Number value) {
    return value instanceof BigDecimal finite ? finite.signum() : value.doubleValue();
  }

  /** The number of a result of special values: zero, one, NaN or an infinity. */
  static Number special(double result) {
    return Double.isFinite(result) ? BigDecimal.valueOf((long) result) : (Number) result;
  }

  static boolean isNaN(Number value) {
    return value instanceof Double special && special.isNaN();
  }

  /** The scale that gives a quotient 16 significant digits, estimated from the leading groups. */
  public static int quotientScale(BigDecimal dividend, BigDecimal divisor) {
    int weight = weight(dividend) - weight(divisor);
    if (leadingGroup(dividend) <= leadingGroup(divisor)) {
      weight--;
    }
    return scaleFor(weight * GROUP_DIGITS, Math.max(dividend.scale(), divisor.scale()));
  }

  /** The scale of an inexact result that is near a power of ten. */
  static int scaleFor(int exponent, int leastScale) {
    return Math.clamp(Math.max(SIGNIFICANT_DIGITS - exponent, leastScale), 0, MAX_CHOSEN_SCALE);
  }

  /** The power of ten of the leading digit; 0 for zero. */
  static int exponent(BigDecimal value) {
    return value.signum() == 0 ? 0 : value.precision() - value.scale() - 1;
  }

  /** The power of 10,000 of the leading group. */
  static int weight(BigDecimal value) {
    return Math.floorDiv(exponent(value), GROUP_DIGITS);
  }

  private static int leadingGroup(BigDecimal value) {
    return value.abs().scaleByPowerOfTen(-weight(value) * GROUP_DIGITS).intValue();
  }
}
