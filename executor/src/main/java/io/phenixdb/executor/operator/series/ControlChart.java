package io.phenixdb.executor.operator.series;

/**
 * An exponentially weighted moving average (EWMA) with limits: the lowest and the highest that it
 * has been. Takes constant time and memory a value. Confined to one series.
 *
 * <p>An average widens the limits only some rows later, so that a slow drift is not taken for
 * normal step by step. It widens them only a little unless an earlier event went as far, so that an
 * incident does not hide its first repetition.
 */
final class ControlChart {
  /** The most rows that an average waits before it counts as known. */
  private static final int DELAY_ROWS = 64;

  /** Averages that are this far apart belong to different events. */
  private static final int EVENT_ROWS = 200;

  /** The share of their distance by which an average without precedent moves the limits. */
  private static final double STEP = 0.05;

  private static final int LEAST_KNOWN = 20;
  private static final int LEAST_KNOWN_SPANS = 4;

  /** Limits of fewer averages than these are too narrow, and an excess counts for less. */
  private static final double SETTLED = 400;

  private static final double MAX_EXCESS = 1e6;

  private final int span;
  private final double[] recent = new double[DELAY_ROWS + EVENT_ROWS];
  private final Extremes limits = new Extremes();
  private final Extremes precedents = new Extremes();
  private long values;
  private long averages;
  private double average;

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
    recent[(int) (averages++ % recent.length)] = average;
    while (averages - limits.count() >= Math.clamp(averages / 4, 1, DELAY_ROWS)) {
      learn(limits.count());
    }
    return excess;
  }

  private double excess(double resolution) {
    long known = limits.count();
    if (known < Math.max(LEAST_KNOWN, LEAST_KNOWN_SPANS * span)) {
      return Double.NaN;
    }
    double outside = Math.max(average - limits.highest(), limits.lowest() - average);
    double share = outside / (limits.highest() - limits.lowest()) / Math.max(1, SETTLED / known);
    return outside > resolution && share > 0 ? Math.min(share, MAX_EXCESS) : 0;
  }

  private void learn(long number) {
    if (number >= EVENT_ROWS) {
      precedents.add(recent[(int) ((number - EVENT_ROWS) % recent.length)]);
    }
    double past = recent[(int) (number % recent.length)];
    double step = STEP * (limits.highest() - limits.lowest());
    if (number > LEAST_KNOWN && step > 0) {
      past =
          Math.clamp(
              past,
              Math.min(precedents.lowest(), limits.lowest() - step),
              Math.max(precedents.highest(), limits.highest() + step));
    }
    limits.add(past);
  }
}
