package io.phenixdb.executor.operator.series;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Evaluates forecasting methods on a rolling origin: each forecasts from several points of a
 * series, using only earlier values. Immutable.
 */
final class Backtest {
  private static final int MAX_ORIGINS = 48;
  private static final int LEAST_STEPS = 400;
  private static final int HORIZONS = 12;

  /** Standard errors by which a lead is no chance; high, since the leader was chosen for it. */
  private static final double CLEAR_LEAD = 2;

  private final double[] values;
  private final int[] origins;
  private final int horizon;
  private final int testedSteps;

  /**
   * A test over the later part of a series, at most two thirds of it.
   *
   * @param period steps of the longest season, at most half of the series
   */
  Backtest(double[] values, int period, int horizon) {
    this.values = values;
    int wanted = Math.max(LEAST_STEPS, Math.max(HORIZONS * horizon, 4 * period));
    int first = Math.max(Math.max(period, values.length / 3), values.length - wanted);
    this.testedSteps = values.length - first;
    this.horizon = Math.clamp(testedSteps / 2, 1, horizon);
    int places = testedSteps - this.horizon + 1;
    int count = Math.min(MAX_ORIGINS, places);
    this.origins =
        IntStream.range(0, count)
            .map(i -> first + (int) ((long) i * (places - 1) / Math.max(1, count - 1)))
            .toArray();
  }

  /** The absolute errors of a method, by origin and then by steps ahead; NaN without a value. */
  double[][] errors(Method method) {
    Method.Run run = method.over(values);
    double[][] errors = new double[origins.length][horizon];
    for (int i = 0; i < origins.length; i++) {
      int origin = origins[i];
      double[] row = errors[i];
      run.forecast(origin, row);
      Arrays.setAll(row, ahead -> error(row[ahead], values[origin + ahead]));
    }
    return errors;
  }

  private static double error(double forecast, double value) {
    return Math.abs((Double.isNaN(forecast) ? Double.POSITIVE_INFINITY : forecast) - value);
  }

  /** The mean of errors; NaN of none. */
  static double mean(double[]... errors) {
    return known(Arrays.stream(errors).flatMapToDouble(Arrays::stream))
        .average()
        .orElse(Double.NaN);
  }

  private static DoubleStream known(DoubleStream errors) {
    return errors.filter(error -> !Double.isNaN(error));
  }

  /**
   * Whether errors are smaller than others by more than chance: a paired test over the origins.
   * Origins whose horizons overlap count as one.
   */
  boolean clearlySmaller(double[][] errors, double[][] others) {
    double[] leads =
        known(
                IntStream.range(0, origins.length)
                    .mapToDouble(i -> mean(others[i]) - mean(errors[i])))
            .toArray();
    double independent = Math.min(leads.length, (double) testedSteps / horizon);
    if (independent < 2 || leads.length < 4) {
      return false;
    }
    double lead = mean(leads);
    double variance = Arrays.stream(leads).map(each -> (each - lead) * (each - lead)).sum();
    return lead > CLEAR_LEAD * Math.sqrt(variance / (leads.length - 1) / independent);
  }

  /**
   * For each step ahead, the distance from a forecast that a share of the errors stayed within; NaN
   * when there are too few errors to tell.
   *
   * <p>Errors are pooled over bands of steps that double in length, and the rank is that of
   * conformal prediction: {@code ceil(level * (count + 1))}. Distances never shrink; beyond the
   * steps that could be tested they grow as those of a random walk do.
   */
  double[] radii(double[][] errors, double level, int steps) {
    double[] radii = new double[steps];
    double radius = Double.NaN;
    int from = 0;
    for (int to = 1; from < horizon && to < 2 * horizon; to *= 2) {
      int start = from;
      int end = Math.min(to, horizon);
      double[] band =
          known(Arrays.stream(errors).flatMapToDouble(row -> Arrays.stream(row, start, end)))
              .sorted()
              .toArray();
      int rank = (int) Math.ceil(level * (band.length + 1));
      if (rank <= band.length) {
        radius = from == 0 ? band[rank - 1] : Math.max(radius, band[rank - 1]);
        Arrays.fill(radii, from, end, radius);
        from = end;
      }
    }
    for (int ahead = from; ahead < steps; ahead++) {
      radii[ahead] = radius * Math.sqrt((ahead + 1.0) / Math.max(1, from));
    }
    return radii;
  }
}
