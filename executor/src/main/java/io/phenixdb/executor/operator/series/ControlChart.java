package io.phenixdb.executor.operator.series;

/**
 * An exponentially weighted moving average (EWMA) with limits: the lowest and the highest that it
 * has been. Takes constant time and memory a value. Confined to one series.
 *
 * <p>An average widens the limits only some rows later, so that a slow drift is not taken for
 * normal step by step. Limits are forgotten in generations, so that one wild value does not hide
 * all later ones for ever.
 */
final class ControlChart {
  /** The most rows that an average waits before it counts as known. */
  static final int DELAY_ROWS = 64;

  private static final int GENERATION_ROWS = 1 << 14;
  private static final int LEAST_KNOWN = 20;
  private static final int LEAST_KNOWN_SPANS = 4;

  /** Limits of fewer averages than these are too narrow, and an excess counts for less. */
  private static final double SETTLED = 200;

  private static final double MAX_EXCESS = 1e6;

  private final int span;
  private final double[] waiting = new double[DELAY_ROWS];
  private long values;
  private long averages;
  private long known;
  private double average;
  private double low = Double.POSITIVE_INFINITY;
  private double high = Double.NEGATIVE_INFINITY;
  private double olderLow = Double.POSITIVE_INFINITY;
  private double olderHigh = Double.NEGATIVE_INFINITY;

  /**
   * An empty chart.
   *
   * @param span a new value weighs 1 / span; 1 for the values themselves
   */
  ControlChart(int span) {
    this.span = span;
  }

  /**
   * Adds a value.
   *
   * @param resolution differences up to this are rounding, and no excess
   * @return how far the average lies outside of the limits, as a share of their distance: 0 within
   *     them, NaN while too little is known
   */
  double add(double value, double resolution) {
    values++;
    double weight = 1.0 / Math.min(values, span);
    average = average * (1 - weight) + value * weight;
    if (values < span) {
      return Double.NaN;
    }
    double excess = excess(resolution);
    waiting[(int) (averages++ % DELAY_ROWS)] = average;
    while (averages - known >= Math.clamp(averages / 4, 1, DELAY_ROWS)) {
      learn(waiting[(int) (known % DELAY_ROWS)]);
    }
    return excess;
  }

  private double excess(double resolution) {
    if (known < Math.max(LEAST_KNOWN, LEAST_KNOWN_SPANS * span)) {
      return Double.NaN;
    }
    double lowest = Math.min(low, olderLow);
    double highest = Math.max(high, olderHigh);
    double outside = Math.max(average - highest, lowest - average);
    double share = outside / (highest - lowest) / Math.max(1, SETTLED / known);
    return outside > resolution && share > 0 ? Math.min(share, MAX_EXCESS) : 0;
  }

  private void learn(double past) {
    if (known++ % GENERATION_ROWS == 0) {
      olderLow = low;
      olderHigh = high;
      low = past;
      high = past;
    }
    low = Math.min(low, past);
    high = Math.max(high, past);
  }
}
