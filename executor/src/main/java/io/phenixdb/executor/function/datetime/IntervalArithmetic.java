package io.phenixdb.executor.function.datetime;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_DAY;
import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_SECOND;
import static io.phenixdb.storage.column.type.Interval.DAYS_PER_MONTH;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.Interval;
import java.time.ZoneId;
import java.util.function.DoubleUnaryOperator;

/**
 * Scaling and normalizing intervals, and adding them to timestamps. All raise 22008 out of range.
 */
public final class IntervalArithmetic {
  private static final double SECONDS_PER_DAY = 86_400;

  private IntervalArithmetic() {}

  /** Adds the months and then the days on the calendar of a zone, and then the time. */
  public static long shifted(long micros, Interval interval, ZoneId zone) {
    long result = micros;
    if (interval.months() != 0) {
      result =
          DateTimes.toUtc(
              DateTimes.plusMonthsMicros(DateTimes.toLocal(result, zone), interval.months()), zone);
    }
    if (interval.days() != 0) {
      result =
          DateTimes.plusDaysAndTime(
              result, new Interval(0, interval.days(), 0).dayTimeMicros(), zone);
    }
    return DateTimes.plus(result, interval.micros());
  }

  /** The product with a number. */
  public static Interval times(Interval interval, double factor) {
    return scaled(interval, field -> field * factor);
  }

  /** The quotient by a number; 22012 for zero. */
  public static Interval divided(Interval interval, double divisor) {
    if (divisor == 0) {
      throw Errors.divisionByZero();
    }
    return scaled(interval, field -> field / divisor);
  }

  /** The fraction of each scaled field goes to the next smaller field. Nothing is carried up. */
  private static Interval scaled(Interval interval, DoubleUnaryOperator scaling) {
    double months = scaling.applyAsDouble(interval.months());
    double days = scaling.applyAsDouble(interval.days());
    double moreDays = toMillionths(months % 1 * DAYS_PER_MONTH);
    double seconds = toMillionths((days % 1 + moreDays % 1) * SECONDS_PER_DAY);
    double micros =
        Math.rint(
            scaling.applyAsDouble((double) interval.micros())
                + seconds % SECONDS_PER_DAY * MICROS_PER_SECOND);
    if (!(Math.abs(months) <= 0x1p31
        && Math.abs(days) <= 0x1p31
        && micros >= -0x1p63
        && micros < 0x1p63)) {
      throw Interval.overflow();
    }
    return Interval.of(
        (long) months,
        (long) days + (long) moreDays + (long) (seconds / SECONDS_PER_DAY),
        (long) micros);
  }

  private static double toMillionths(double value) {
    return Math.rint(value * MICROS_PER_SECOND) / MICROS_PER_SECOND;
  }

  /** The interval with each 24 hours as a day, and one sign in days and time. */
  public static Interval justifyHours(Interval interval) {
    long[] parts = carried(interval.days(), interval.micros(), MICROS_PER_DAY);
    return Interval.of(interval.months(), parts[0], parts[1]);
  }

  static Interval justifyDays(Interval interval) {
    long[] parts = carried(interval.months(), interval.days(), DAYS_PER_MONTH);
    return Interval.of(parts[0], parts[1], interval.micros());
  }

  static Interval justify(Interval interval) {
    long[] parts =
        carried(
            (long) interval.months() * DAYS_PER_MONTH + interval.days(),
            interval.micros(),
            MICROS_PER_DAY);
    return Interval.of(parts[0] / DAYS_PER_MONTH, parts[0] % DAYS_PER_MONTH, parts[1]);
  }

  /** Large and small units of the same sum and of one sign, with less than a large one of small. */
  private static long[] carried(long large, long small, long ratio) {
    long whole = large + small / ratio;
    long rest = small % ratio;
    long borrowed = Long.signum(whole) * Long.signum(rest) < 0 ? Long.signum(whole) : 0;
    return new long[] {whole - borrowed, rest + borrowed * ratio};
  }
}
