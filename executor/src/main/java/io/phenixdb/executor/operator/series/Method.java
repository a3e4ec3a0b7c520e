package io.phenixdb.executor.operator.series;

/** A way to forecast, with its parameters. Immutable. */
interface Method {

  /** The name that is shown to users. */
  String name();

  /**
   * Begins to read a series.
   *
   * @param values one a step, NaN where there is none; the first is a number
   */
  Run over(double[] values);

  /** A method on its way through one series. */
  @FunctionalInterface
  interface Run {

    /**
     * Forecasts from the values before a step alone.
     *
     * @param origin the first step to forecast: at least a season, and not below that of the call
     *     before
     * @param out gets the forecasts of the steps from there on
     */
    void forecast(int origin, double[] out);
  }
}
