package io.phenixdb.executor.operator.series;

import java.util.Arrays;

/**
 * The median of the values at the same step of the last seasons. That of one season is the seasonal
 * naive forecast ("same as last week"), and with a period of 1 the last value.
 *
 * @param period steps of a season
 * @param seasons how many count; those without a value at the step are skipped
 * @param persistence the share of the last value's deviation from its median that is left a step
 *     later, from 0 to 1
 */
record SeasonalMedian(int period, int seasons, double persistence) implements Method {

  /** The naive forecast. */
  static SeasonalMedian naive(int period) {
    return new SeasonalMedian(period, 1, 0);
  }

  @Override
  public String name() {
    return seasons == 1 ? "naive" : period == 1 ? "median" : "seasonal median";
  }

  @Override
  public Run over(double[] values) {
    double[] found = new double[seasons];
    return (origin, out) -> {
      int last = origin - 1;
      while (Double.isNaN(values[last])) {
        last--;
      }
      for (int ahead = 0; ahead < out.length; ahead++) {
        double median =
            ahead < period ? before(values, origin + ahead, found) : out[ahead - period];
        out[ahead] = Double.isNaN(median) ? values[last] : median;
      }
      double deviation = values[last] - before(values, last, found);
      if (persistence > 0 && !Double.isNaN(deviation)) {
        int since = origin - last;
        Arrays.setAll(out, ahead -> out[ahead] + deviation * Math.pow(persistence, since + ahead));
      }
    };
  }

  private double before(double[] values, int step, double[] found) {
    int count = 0;
    for (int at = step - period; at >= 0 && count < seasons; at -= period) {
      if (!Double.isNaN(values[at])) {
        found[count++] = values[at];
      }
    }
    return Medians.of(found, count);
  }
}
