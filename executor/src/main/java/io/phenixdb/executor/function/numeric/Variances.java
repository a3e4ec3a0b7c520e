package io.phenixdb.executor.function.numeric;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** The variance and the standard deviation as a NUMERIC, from exact sums. Stateless. */
public final class Variances {
  private Variances() {}

  /**
   * The variance or its root, with PostgreSQL's scale.
   *
   * @param count of the values: at least one, or two for a sample
   * @param squares the sum of their squares
   */
  public static Number of(long count, Number sum, Number squares, Kind kind) {
    if (!(sum instanceof BigDecimal total && squares instanceof BigDecimal square)) {
      return Double.NaN;
    }
    BigDecimal n = BigDecimal.valueOf(count);
    BigDecimal dividend = n.multiply(square).subtract(total.multiply(total));
    if (dividend.signum() <= 0) {
      return BigDecimal.ZERO;
    }
    BigDecimal divisor = n.multiply(kind.sample() ? n.subtract(BigDecimal.ONE) : n);
    int scale = NumericArithmetic.quotientScale(dividend, divisor);
    BigDecimal variance = dividend.divide(divisor, scale, RoundingMode.HALF_UP);
    return kind.root() ? Exponentials.sqrt(variance, scale) : variance;
  }

  /**
   * One of the four measures.
   *
   * @param sample whether the values are a sample, and not the population
   * @param root whether it is the standard deviation
   */
  public record Kind(boolean sample, boolean root) {}
}
