package io.phenixdb.executor.operator.series;

import java.util.List;

/**
 * A forecast of a time series, with its error on past values. Unknown values are NaN.
 *
 * @param method the name of what made the forecast
 * @param seasonSteps the period of the naive forecast; 1 when that is the last value
 * @param beatsNaive whether the method's past errors were clearly below the naive forecast's
 * @param error the mean absolute error of the method over the past
 * @param naiveError the same of the naive forecast
 */
public record Forecast(
    List<Point> points,
    String method,
    int seasonSteps,
    boolean beatsNaive,
    double error,
    double naiveError) {

  /** Copies the list. */
  public Forecast {
    points = List.copyOf(points);
  }

  /**
   * One step ahead.
   *
   * @param time as the series' times are stored
   * @param radius half the width of the interval around the value
   */
  public record Point(long time, double value, double radius, double naive) {}
}
