package io.phenixdb.executor.operator.series;

import java.util.Arrays;

/**
 * Exponential smoothing of a level, a damped trend and an additive season (Holt 1957, Winters
 * 1960), in its error-correction form. A step without a value corrects nothing. The first season
 * gives the starting values.
 *
 * @param period steps of a season; 1 for none
 * @param levelGain alpha: the share of an error that goes into the level
 * @param trendGain beta: the share of that which goes into the trend; 0 for no trend
 * @param damping phi: the share of the trend that is left a step later
 */
record HoltWinters(int period, double levelGain, double trendGain, double damping)
    implements Method {
  /** Gamma: the share of what the level leaves of an error that goes into the season. */
  private static final double SEASON_GAIN = 0.25;

  @Override
  public String name() {
    return period > 1 ? "Holt-Winters" : trendGain > 0 ? "Holt" : "exponential smoothing";
  }

  @Override
  public Run over(double[] values) {
    return new State(values);
  }

  private final class State implements Run {
    private final double[] values;
    private final double[] season = new double[period];
    private double level;
    private double trend;
    private int next = period;

    State(double[] values) {
      this.values = values;
      level = Arrays.stream(values, 0, period).filter(Double::isFinite).average().orElseThrow();
      Arrays.setAll(season, step -> Double.isNaN(values[step]) ? 0 : values[step] - level);
    }

    @Override
    public void forecast(int origin, double[] out) {
      for (; next < origin; next++) {
        learn(next);
      }
      double ahead = level;
      double slope = trend;
      for (int i = 0; i < out.length; i++) {
        slope *= damping;
        ahead += slope;
        out[i] = ahead + season[(origin + i) % period];
      }
    }

    private void learn(int step) {
      trend *= damping;
      level += trend;
      double error = values[step] - level - season[step % period];
      if (!Double.isNaN(error)) {
        level += levelGain * error;
        trend += levelGain * trendGain * error;
        season[step % period] += period == 1 ? 0 : SEASON_GAIN * (1 - levelGain) * error;
      }
    }
  }
}
