package io.phenixdb.executor.function.numeric;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Arithmetic on binary fixed-point numbers: the integer {@code n} stands for {@code n / 2^bits}. A
 * product is rounded by a shift, where a decimal one needs a division.
 */
record FixedPoint(int bits) {
  private static final double BITS_A_DIGIT = 3.322;

  /** Taylor's series of the exponential function is summed below 2 to minus this power. */
  private static final int SERIES_BITS = 8;

  /** The bits of an estimate that {@link #ln} uses. */
  private static final int ESTIMATE_BITS = 50;

  /** Numbers with at least so many decimal digits after the point, of which there are over 15. */
  static FixedPoint withDigits(int digits) {
    return new FixedPoint((int) (digits * BITS_A_DIGIT) + SERIES_BITS);
  }

  BigInteger of(BigDecimal value) {
    BigInteger shifted = value.unscaledValue().shiftLeft(bits);
    BigInteger power = powerOfTen(Math.abs(value.scale()));
    return value.scale() > 0 ? shifted.divide(power) : shifted.multiply(power);
  }

  /** The nearest decimal of a scale that is not negative. */
  BigDecimal decimal(BigInteger number, int scale) {
    BigInteger halves = number.multiply(powerOfTen(scale)).shiftRight(bits - 1);
    return new BigDecimal(halves.add(BigInteger.ONE).shiftRight(1), scale);
  }

  /** BigDecimal keeps a table of these powers. */
  private static BigInteger powerOfTen(int exponent) {
    return BigDecimal.ONE.setScale(exponent).unscaledValue();
  }

  private BigInteger multiply(BigInteger one, BigInteger other) {
    return one.multiply(other).shiftRight(bits);
  }

  /**
   * Halves the argument until Taylor's series converges quickly, and squares the sum as often. Each
   * squaring doubles the relative error.
   */
  BigInteger exp(BigInteger number) {
    int halvings = Math.max(0, number.bitLength() - bits + SERIES_BITS);
    BigInteger small = number.shiftRight(halvings);
    BigInteger sum = BigInteger.ONE.shiftLeft(bits);
    BigInteger term = small;
    for (int n = 2; term.signum() != 0; n++) {
      sum = sum.add(term);
      term = multiply(term, small).divide(BigInteger.valueOf(n));
    }
    for (int i = 0; i < halvings; i++) {
      sum = multiply(sum, sum);
    }
    return sum;
  }

  /**
   * The logarithm of a positive number x from an estimate y, as y + ln(1 + u) with u = x / e^y - 1.
   * Each term of Mercator's series for that adds as many digits as the estimate has.
   *
   * @param estimate of the logarithm, as a double computes it; below 4,096
   */
  BigInteger ln(BigInteger number, double estimate) {
    BigInteger sum =
        BigInteger.valueOf(Math.round(Math.scalb(estimate, ESTIMATE_BITS)))
            .shiftLeft(bits - ESTIMATE_BITS);
    BigInteger minusU =
        BigInteger.ONE.shiftLeft(bits).subtract(multiply(number, exp(sum.negate())));
    BigInteger power = minusU;
    for (int n = 1; power.bitLength() > 0; n++) {
      sum = sum.subtract(power.divide(BigInteger.valueOf(n)));
      power = multiply(power, minusU);
    }
    return sum;
  }
}
