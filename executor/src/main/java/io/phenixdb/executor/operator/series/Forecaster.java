package io.phenixdb.executor.operator.series;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_DAY;

import io.phenixdb.executor.value.Errors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts a series by the simple methods that would have forecast its past best. Immutable.
 *
 * <ol>
 *   <li>The measurements are put on even steps ({@link RegularSeries}).
 *   <li>The seasons are the one that is given, else the day, the week and the year; each only if
 *       the series holds it twice. The naive forecast repeats the longest.
 *   <li>{@link HoltWinters} and {@link SeasonalMedian} are tried with each season and without, each
 *       with a few parameters ({@link Backtest}).
 *   <li>The mean of the best three is the forecast, unless the naive one has erred less.
 * </ol>
 *
 * @param horizon how far to look ahead
 * @param season null to try those of the calendar
 * @param level the share of values that the intervals are to hold, between 0 and 1
 * @param checkpoint called now and then; may throw to end the work
 */
public record Forecaster(
    Length horizon, @Nullable Length season, double level, Runnable checkpoint) {
  private static final int MAX_HORIZON_STEPS = 20_000;
  private static final int COMBINED = 3;

  /** A method that errs this many times as much as the best is not combined with it. */
  private static final double NEAR_BEST = 1.15;

  private static final Length DAY = new Length(MICROS_PER_DAY, Length.Unit.MICROS);
  private static final Length WEEK = new Length(7 * MICROS_PER_DAY, Length.Unit.MICROS);
  private static final Length YEAR = new Length(12, Length.Unit.MONTHS);

  private record Tried(Method method, double error) {}

  /**
   * The forecast of measurements, or null when they have fewer than two times.
   *
   * @param times as they are stored, in any order
   * @param values finite
   */
  public @Nullable Forecast of(Timeline timeline, long[] times, double[] values) {
    Timeline clock =
        season != null && season.unit() == Length.Unit.MICROS
            ? timeline.forSeason(season.amount())
            : timeline;
    RegularSeries series = RegularSeries.of(clock, times, values);
    if (series == null) {
      return null;
    }
    long[] ahead = IntStream.rangeClosed(1, steps(series)).mapToLong(series::timeAfter).toArray();
    // When clocks are changed, a step of the clock comes twice or not at all.
    int[] places =
        IntStream.range(0, ahead.length)
            .map(i -> (int) Math.max(0, series.stepsTo(ahead[i]) - 1))
            .toArray();
    return forecast(series.values(), periods(series), ahead, places);
  }

  private int steps(RegularSeries series) {
    double steps = Math.max(1, Math.rint(horizon.in(series.step())));
    if (steps > MAX_HORIZON_STEPS) {
      throw Errors.invalidArgument(
          "FORECAST looks at most "
              + MAX_HORIZON_STEPS
              + " steps ahead, and this horizon has "
              + (long) steps
              + "; shorten it, or group the rows by TIME_BUCKET first");
    }
    return (int) steps;
  }

  /** The steps of the seasons that fit, rising; 1 is the first. */
  private List<Integer> periods(RegularSeries series) {
    Stream<Length> seasons =
        season != null
            ? Stream.of(season)
            : WEEK.in(series.step()) > 1 ? Stream.of(DAY, WEEK) : Stream.of(YEAR);
    Stream<Integer> periods =
        seasons
            .map(length -> Math.rint(length.in(series.step())))
            .filter(steps -> steps >= 2 && 2 * steps <= series.values().length)
            .map(Double::intValue);
    return Stream.concat(Stream.of(1), periods).toList();
  }

  private Forecast forecast(double[] values, List<Integer> periods, long[] times, int[] places) {
    int steps = IntStream.of(places).max().orElseThrow() + 1;
    int period = periods.getLast();
    Backtest test = new Backtest(values, period, steps);
    Method naive = SeasonalMedian.naive(period);
    double[][] naiveErrors = test.errors(naive);
    Method method = best(test, periods);
    double[][] errors = test.errors(method);
    if (!(Backtest.mean(errors) < Backtest.mean(naiveErrors) * (1 - 1e-9))) {
      method = naive;
      errors = naiveErrors;
    }
    double[] forecasts = new double[steps];
    double[] naives = new double[steps];
    method.over(values).forecast(values.length, forecasts);
    naive.over(values).forecast(values.length, naives);
    double[] radii = test.radii(errors, level, steps);
    List<Forecast.Point> points = new ArrayList<>();
    for (int i = 0; i < times.length; i++) {
      int place = places[i];
      points.add(new Forecast.Point(times[i], forecasts[place], radii[place], naives[place]));
    }
    return new Forecast(
        points,
        method.name(),
        period,
        test.clearlySmaller(errors, naiveErrors),
        Backtest.mean(errors),
        Backtest.mean(naiveErrors));
  }

  private Method best(Backtest test, List<Integer> periods) {
    List<Tried> tried = new ArrayList<>();
    for (int period : periods) {
      for (Method method : candidates(period)) {
        checkpoint.run();
        tried.add(new Tried(method, Backtest.mean(test.errors(method))));
      }
    }
    tried.sort(Comparator.comparingDouble(Tried::error));
    double limit = NEAR_BEST * tried.getFirst().error();
    return new Combination(
        tried.stream()
            .limit(COMBINED)
            .filter(each -> !(each.error() > limit))
            .map(Tried::method)
            .toList());
  }

  private static List<Method> candidates(int period) {
    List<Method> methods = new ArrayList<>();
    for (double gain : new double[] {0.002, 0.02, 0.1, 0.4, 1}) {
      methods.add(new HoltWinters(period, gain, 0, 0));
    }
    methods.add(new HoltWinters(period, 0.1, 0.05, 1));
    methods.add(new HoltWinters(period, 0.4, 0.2, 0.95));
    methods.add(new HoltWinters(period, 0.4, 0.2, 1));
    methods.add(new HoltWinters(period, 1, 1, 1));
    for (int seasons : period == 1 ? List.of(50, 1000) : List.of(3, 7)) {
      for (double persistence : new double[] {0, 0.8, 0.98}) {
        methods.add(new SeasonalMedian(period, seasons, persistence));
      }
    }
    return methods;
  }
}
