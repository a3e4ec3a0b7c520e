package io.phenixdb.executor.operator.series;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_DAY;

import io.phenixdb.executor.value.codec.DateTimes;
import java.time.LocalDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measurements put on even steps that end with the last of them. The step is the median distance of
 * their times, or whole months where it is about that. A measurement goes to the nearest step,
 * several there count as their mean, and a step without any is NaN. Immutable.
 */
final class RegularSeries {
  /** Data more than this many steps before the last measurement is ignored. */
  static final int MAX_STEPS = 200_000;

  private static final double MONTH_TOLERANCE_MICROS = 2.5 * MICROS_PER_DAY;

  private final Timeline timeline;
  private final Length step;
  private final long last;
  private final long lastClock;
  private final boolean monthEnds;
  private final double[] values;

  private RegularSeries(Timeline timeline, Length step, long[] times, double[] measured) {
    this.timeline = timeline;
    this.step = step;
    this.last = Arrays.stream(times).max().orElseThrow();
    this.lastClock = timeline.clock(last);
    this.monthEnds =
        step.unit() == Length.Unit.MONTHS
            && Arrays.stream(times).map(timeline::clock).allMatch(RegularSeries::endsMonth);
    this.values = means(times, measured);
  }

  /**
   * The series of measurements, or null when they have fewer than two times and so no step.
   *
   * @param times as they are stored, in any order
   * @param values finite
   */
  static @Nullable RegularSeries of(Timeline timeline, long[] times, double[] values) {
    long[] clock = Arrays.stream(times).map(timeline::clock).sorted().toArray();
    long[] gaps =
        IntStream.range(1, clock.length)
            .mapToLong(i -> clock[i] - clock[i - 1])
            .filter(gap -> gap > 0)
            .sorted()
            .toArray();
    if (gaps.length == 0) {
      return null;
    }
    long gap = gaps[(gaps.length - 1) / 2];
    long months = Math.round(gap / Length.MONTH_MICROS);
    boolean monthly =
        months > 0
            && Math.abs(gap - months * Length.MONTH_MICROS) <= MONTH_TOLERANCE_MICROS
            && (gaps[0] != gaps[gaps.length - 1] || sameDayOfMonth(clock[0], clock[0] + gap));
    Length step =
        monthly ? new Length(months, Length.Unit.MONTHS) : new Length(gap, Length.Unit.MICROS);
    return new RegularSeries(timeline, step, times, values);
  }

  private static boolean sameDayOfMonth(long first, long second) {
    return DateTimes.local(first).getDayOfMonth() == DateTimes.local(second).getDayOfMonth()
        || (endsMonth(first) && endsMonth(second));
  }

  private static boolean endsMonth(long clock) {
    return DateTimes.local(clock + MICROS_PER_DAY).getDayOfMonth() == 1;
  }

  private double[] means(long[] times, double[] measured) {
    long[] back = Arrays.stream(times).map(time -> Math.max(0, -stepsTo(time))).toArray();
    long farthest = Arrays.stream(back).filter(steps -> steps < MAX_STEPS).max().orElseThrow();
    double[] means = new double[(int) farthest + 1];
    int[] counts = new int[means.length];
    Arrays.fill(means, Double.NaN);
    for (int i = 0; i < times.length; i++) {
      if (back[i] <= farthest) {
        int place = (int) (farthest - back[i]);
        int count = ++counts[place];
        means[place] =
            count == 1 ? measured[i] : means[place] + (measured[i] / count - means[place] / count);
      }
    }
    return means;
  }

  /** How many steps of the clock lie between the last measurement and a stored time. */
  long stepsTo(long time) {
    double stepMicros =
        step.unit() == Length.Unit.MONTHS
            ? step.amount() * Length.MONTH_MICROS
            : (double) step.amount();
    return Math.round((timeline.clock(time) - lastClock) / stepMicros);
  }

  /** The stored time this many steps after the last; days and months are those of the clock. */
  long timeAfter(int steps) {
    long amount = Math.multiplyExact(step.amount(), steps);
    if (step.unit() == Length.Unit.MONTHS) {
      LocalDateTime time = DateTimes.local(DateTimes.plusMonthsMicros(lastClock, amount));
      return timeline.stored(
          DateTimes.micros(monthEnds ? time.with(TemporalAdjusters.lastDayOfMonth()) : time));
    }
    return step.amount() % MICROS_PER_DAY == 0
        ? timeline.stored(Math.addExact(lastClock, amount))
        : Math.addExact(last, amount);
  }

  Length step() {
    return step;
  }

  /** A value a step, the first and the last of which are not NaN; not to be changed. */
  double[] values() {
    return values;
  }
}
