package io.phenixdb.executor.function.numeric;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.Numerics;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Roots, powers and logarithms of finite numbers. Each is computed with {@value #GUARD_DIGITS} more
 * digits than its result has, and then rounded. Stateless.
 */
public final class Exponentials {
  private static final int GUARD_DIGITS = 20;
  private static final double LOG10_OF_E = 0.434294481903252;
  private static final double LN_OF_TEN = 2.302585092994046;

  /** Beyond this, a power of e overflows or is zero. */
  private static final double MAX_EXPONENT = 6_000;

  /** Beyond this power of ten, a logarithm is that of the significand plus a multiple of ln 10. */
  private static final int MAX_DIRECT_EXPONENT = 20;

  private static final BigDecimal TENTH = new BigDecimal("0.1");

  private Exponentials() {}

  static BigDecimal sqrt(BigDecimal value) {
    int exponent = (NumericArithmetic.weight(value) + 1) * NumericArithmetic.GROUP_DIGITS / 2 - 1;
    return sqrt(value, NumericArithmetic.scaleFor(exponent, value.scale()));
  }

  /** The square root of a number that is not negative, rounded to a scale. */
  public static BigDecimal sqrt(BigDecimal value, int scale) {
    BigInteger root = value.scaleByPowerOfTen(2 * (scale + 1)).toBigInteger().sqrt();
    return new BigDecimal(root, scale + 1).setScale(scale, RoundingMode.HALF_UP);
  }

  static BigDecimal exp(BigDecimal value) {
    double exponent = Math.clamp(value.doubleValue() * LOG10_OF_E, -2_000, 2_000);
    return exp(value, NumericArithmetic.scaleFor((int) exponent, value.scale()));
  }

  private static BigDecimal exp(BigDecimal value, int scale) {
    double estimate = value.doubleValue();
    if (estimate >= MAX_EXPONENT) {
      throw Numerics.overflow();
    } else if (estimate <= -MAX_EXPONENT) {
      return BigDecimal.valueOf(0, scale);
    }
    FixedPoint fixed =
        FixedPoint.withDigits(scale + GUARD_DIGITS + (int) Math.max(0, estimate * LOG10_OF_E));
    return fixed.decimal(fixed.exp(fixed.of(value)), scale);
  }

  private static MathContext digits(int significant) {
    return new MathContext(Math.max(0, significant) + GUARD_DIGITS);
  }

  static BigDecimal ln(BigDecimal value) {
    int exponent = exponentOfLogarithm(value);
    int scale = NumericArithmetic.scaleFor(exponent, value.scale());
    return ln(value, digits(scale + exponent)).setScale(scale, RoundingMode.HALF_UP);
  }

  /** The logarithm of a positive number, with at least so many significant digits. */
  private static BigDecimal ln(BigDecimal value, MathContext digits) {
    int exponent = NumericArithmetic.exponent(value);
    if (Math.abs(exponent) > MAX_DIRECT_EXPONENT) {
      return ln(value.scaleByPowerOfTen(-exponent), digits)
          .add(ln(BigDecimal.TEN, digits).multiply(BigDecimal.valueOf(exponent)));
    }
    int scale = digits.getPrecision() - Math.min(0, exponentOfLogarithm(value));
    FixedPoint fixed = FixedPoint.withDigits(scale + Math.abs(exponent));
    return fixed.decimal(fixed.ln(fixed.of(value), Math.log(value.doubleValue())), scale);
  }

  private static boolean isNearOne(BigDecimal value) {
    return value.subtract(BigDecimal.ONE).abs().compareTo(TENTH) <= 0;
  }

  /** An estimate of the power of ten of a positive number's natural logarithm. */
  private static int exponentOfLogarithm(BigDecimal value) {
    if (isNearOne(value)) {
      return NumericArithmetic.exponent(value.subtract(BigDecimal.ONE));
    }
    return (int) Math.log10(Math.abs(estimateOfLogarithm(value)));
  }

  /** A positive number's natural logarithm, with the absolute error of a double. */
  private static double estimateOfLogarithm(BigDecimal value) {
    int exponent = NumericArithmetic.exponent(value);
    return Math.log(value.scaleByPowerOfTen(-exponent).doubleValue()) + exponent * LN_OF_TEN;
  }

  static BigDecimal log(BigDecimal base, BigDecimal value) {
    if (base.compareTo(BigDecimal.ONE) == 0) {
      throw Errors.divisionByZero();
    }
    int exponent = exponentOfLogarithm(value) - exponentOfLogarithm(base);
    int scale = NumericArithmetic.scaleFor(exponent, Math.max(base.scale(), value.scale()));
    MathContext digits = digits(scale + exponent);
    return ln(value, digits).divide(ln(base, digits), scale, RoundingMode.HALF_UP);
  }

  /** A power whose base is positive, or negative with a whole exponent, or zero. */
  static BigDecimal power(BigDecimal base, BigDecimal exponent) {
    if (isWhole(exponent)
        && exponent
                .abs()
                .compareTo(BigDecimal.valueOf(Integer.MAX_VALUE + (exponent.signum() < 0 ? 1L : 0)))
            <= 0) {
      return power(base, exponent.intValue(), NumericArithmetic.scaleFor(0, base.scale()));
    } else if (base.signum() == 0) {
      return BigDecimal.valueOf(0, NumericArithmetic.SIGNIFICANT_DIGITS);
    }
    double estimate = ln(base.abs(), digits(0)).multiply(exponent).doubleValue();
    if (Math.abs(estimate) > MAX_EXPONENT + 20) {
      return exp(
          BigDecimal.valueOf(Math.signum(estimate) * MAX_EXPONENT),
          NumericArithmetic.MAX_CHOSEN_SCALE);
    }
    int size = (int) (estimate * LOG10_OF_E);
    int scale = NumericArithmetic.scaleFor(size, Math.max(base.scale(), exponent.scale()));
    BigDecimal result = exp(ln(base.abs(), digits(scale + size)).multiply(exponent), scale);
    return base.signum() < 0 && isOdd(exponent) ? result.negate() : result;
  }

  private static BigDecimal power(BigDecimal base, int exponent, int scale) {
    if (base.signum() == 0) {
      return BigDecimal.valueOf(exponent == 0 ? 1 : 0).setScale(scale, RoundingMode.UNNECESSARY);
    }
    double size = estimateOfLogarithm(base.abs()) * LOG10_OF_E * exponent;
    if (size > Numerics.MAX_WHOLE_DIGITS + 1) {
      throw Numerics.overflow();
    } else if (size < -scale - 1) {
      return BigDecimal.valueOf(0, scale);
    }
    MathContext digits = digits(scale + (int) size);
    BigDecimal result = BigDecimal.ONE;
    BigDecimal square = base;
    for (long rest = Math.abs((long) exponent); rest > 0; rest >>= 1) {
      result = (rest & 1) == 0 ? result : result.multiply(square, digits);
      square = rest == 1 ? square : square.multiply(square, digits);
    }
    return exponent < 0
        ? BigDecimal.ONE.divide(result, scale, RoundingMode.HALF_UP)
        : result.setScale(scale, RoundingMode.HALF_UP);
  }

  static boolean isWhole(BigDecimal value) {
    return value.setScale(0, RoundingMode.DOWN).compareTo(value) == 0;
  }

  static boolean isOdd(BigDecimal value) {
    return isWhole(value) && value.toBigInteger().testBit(0);
  }
}
