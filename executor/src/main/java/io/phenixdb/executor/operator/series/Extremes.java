package io.phenixdb.executor.operator.series;

/**
 * The lowest and the highest of the last values. They are forgotten in generations, so that wild
 * values do not hide all later ones for ever. Confined to one series.
 */
final class Extremes {
  private static final int GENERATION_ROWS = 1 << 14;

  private long count;
  private double low = Double.POSITIVE_INFINITY;
  private double high = Double.NEGATIVE_INFINITY;
  private double olderLow = Double.POSITIVE_INFINITY;
  private double olderHigh = Double.NEGATIVE_INFINITY;

  void add(double value) {
    if (count++ % GENERATION_ROWS == 0) {
      olderLow = low;
      olderHigh = high;
      low = value;
      high = value;
    }
    low = Math.min(low, value);
    high = Math.max(high, value);
  }

  /** How many values were ever added. */
  long count() {
    return count;
  }

  /** Positive infinity if there is no value. */
  double lowest() {
    return Math.min(low, olderLow);
  }

  /** Negative infinity if there is no value. */
  double highest() {
    return Math.max(high, olderHigh);
  }
}
