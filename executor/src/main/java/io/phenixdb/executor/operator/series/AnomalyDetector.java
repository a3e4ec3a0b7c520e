package io.phenixdb.executor.operator.series;

import java.util.ArrayList;
import java.util.List;

/**
 * Scores each value of a series by the values before it, from 0 to below 1; 0.5 and more says that
 * something unusual begins. O(rows). Confined to one series.
 *
 * <ol>
 *   <li>The values go into three EWMA control charts (Roberts 1959) of short, middle and long
 *       memory: for spikes, bursts and shifts.
 *   <li>For each season, what a value differs by from the same time of the last seasons goes into
 *       three more. Those of the season that has explained the series best count, if it has
 *       explained it clearly better than a moving average.
 *   <li>The largest excess {@code e} of a chart over its limits gives the score {@code e / (e +
 *       threshold)}.
 *   <li>While an anomaly continues, the threshold is a multiple of its largest excess: an event
 *       gives one alarm, unless something much worse follows.
 * </ol>
 *
 * <p>Departure: the limits of a chart are the extremes that it has seen, not multiples of a
 * standard deviation, since measurements are seldom normally distributed.
 */
public final class AnomalyDetector {
  private static final List<Integer> SPANS = List.of(1, 8, 64);

  /** The excess that scores 0.5. */
  private static final double THRESHOLD = 0.1;

  private static final double WORSE_FACTOR = 3;
  private static final int BASELINE_SPAN = 200;

  /** A season counts when its errors are below this share of those of the moving average. */
  private static final double USEFUL_SHARE = 0.6;

  /** Differences from a season also carry the anomalies of earlier seasons, so they count less. */
  private static final double SEASONAL_WEIGHT = 0.5;

  /** An anomaly has ended when this many rows were normal. */
  private static final int QUIET_ROWS = 16;

  private static final double RESOLUTION = 1e-9;

  private final double[] values;
  private final List<ControlChart> charts = charts();
  private final List<Season> seasons = new ArrayList<>();
  private double baseline;
  private double magnitude;
  private double peak;
  private int lastUnusualRow;

  /** A season, and how well it has explained the series. */
  private static final class Season {
    final SeasonalExpectation expectation;
    final List<ControlChart> charts = charts();
    double errors;
    double baselineErrors;

    Season(SeasonalExpectation expectation) {
      this.expectation = expectation;
    }
  }

  private AnomalyDetector(long[] clock, double[] values, List<Long> seasonsMicros) {
    this.values = values;
    for (long seasonMicros : seasonsMicros) {
      seasons.add(new Season(new SeasonalExpectation(clock, values, seasonMicros)));
    }
  }

  /**
   * The score of each row; NaN for the first ones, before which too little is known.
   *
   * @param clock microseconds of each row, never falling; not read without seasons
   * @param values finite
   * @param seasonsMicros the seasons that the series may have, each above 0
   * @param checkpoint called now and then; may throw to end the work
   */
  public static double[] scores(
      long[] clock, double[] values, List<Long> seasonsMicros, Runnable checkpoint) {
    AnomalyDetector detector = new AnomalyDetector(clock, values, seasonsMicros);
    double[] scores = new double[values.length];
    for (int row = 0; row < values.length; row++) {
      if (row % 4096 == 0) {
        checkpoint.run();
      }
      scores[row] = detector.score(row, detector.excess(row));
    }
    return scores;
  }

  private static List<ControlChart> charts() {
    return SPANS.stream().map(ControlChart::new).toList();
  }

  private double excess(int row) {
    double value = values[row];
    double resolution = RESOLUTION * Math.max(Math.abs(value), magnitude);
    double plain = largest(charts, value, resolution);
    double seasonal = 0;
    double bestShare = USEFUL_SHARE;
    for (Season season : seasons) {
      double residual = value - season.expectation.of(row);
      if (!Double.isFinite(residual)) {
        continue;
      }
      double excess = largest(season.charts, residual, resolution);
      double share = season.errors / season.baselineErrors;
      if (share < bestShare && !Double.isNaN(excess)) {
        bestShare = share;
        seasonal = SEASONAL_WEIGHT * excess;
      }
      season.errors += Math.abs(residual);
      season.baselineErrors += Math.abs(value - baseline);
    }
    double weight = 1.0 / Math.min(row + 1, BASELINE_SPAN);
    baseline = baseline * (1 - weight) + value * weight;
    magnitude = magnitude * (1 - weight) + Math.abs(value) * weight;
    return Math.max(plain, seasonal);
  }

  /** The largest excess of the charts that know enough; NaN when none does. */
  private static double largest(List<ControlChart> charts, double value, double resolution) {
    double largest = Double.NaN;
    for (ControlChart chart : charts) {
      double excess = chart.add(value, resolution);
      if (Double.isNaN(largest) || excess > largest) {
        largest = excess;
      }
    }
    return largest;
  }

  private double score(int row, double excess) {
    if (row - lastUnusualRow > QUIET_ROWS) {
      peak = 0;
    }
    double threshold = Math.max(THRESHOLD, WORSE_FACTOR * peak);
    if (excess >= THRESHOLD) {
      lastUnusualRow = row;
      peak = Math.max(peak, excess);
    }
    return excess / (excess + threshold);
  }
}
