package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import org.jspecify.annotations.Nullable;

/**
 * The buckets that the arguments of {@link TimeBuckets TIME_BUCKET} describe. Times are in
 * microseconds, or are integers.
 *
 * @param months whether the width counts months
 * @param origin the start of a bucket before the offset, on the clocks of the zone
 * @param zone null for none
 */
record BucketGrid(boolean months, long width, long origin, long offset, @Nullable ZoneId zone) {
  private static final long MONDAY =
      LocalDate.of(2000, 1, 3).toEpochDay() * DateTimes.MICROS_PER_DAY;
  private static final long FIRST_OF_YEAR =
      LocalDate.of(2000, 1, 1).toEpochDay() * DateTimes.MICROS_PER_DAY;

  private static final long SHORTEST_MONTH = 28 * DateTimes.MICROS_PER_DAY;

  /** No width of more months is multiplied, so that the product fits. */
  private static final long MANY_MONTHS = 1_000_000;

  /**
   * The grid of a row. The second argument has the type of the times.
   *
   * @param widthAt the position of the width
   * @param restAt the position from which on the zone, the origin and the offset may follow
   */
  static BucketGrid of(Arguments args, int widthAt, int restAt, int row) {
    long width = width(args, widthAt, row);
    if (args.type(widthAt).isNumeric()) {
      return new BucketGrid(
          false, width, args.count() > restAt ? args.longAt(restAt, row) : 0, 0, null);
    }
    boolean months = isMonths(args, widthAt, row);
    ZoneId zone = hasZone(args, restAt) ? args.prepared(restAt, row, TimeZones::require) : null;
    int originAt = zone == null ? restAt : restAt + 1;
    int last = args.count() - 1;
    boolean hasOffset = last >= originAt && IntervalCodec.isInterval(args.type(last));
    boolean hasOrigin = (hasOffset ? last - 1 : last) >= originAt;
    long origin = hasOrigin ? micros(args, originAt, row, zone) : defaultOrigin(args, months);
    Interval shift = hasOffset ? args.interval(last, row) : Interval.ZERO;
    if (shift.months() != 0 && !months) {
      throw Errors.notSupported("an offset of months for buckets of days or less; give an origin");
    }
    origin = shift.months() == 0 ? origin : DateTimes.plusMonthsMicros(origin, shift.months());
    return new BucketGrid(months, width, origin, shift.dayTimeMicros(), zone);
  }

  static boolean hasZone(Arguments args, int restAt) {
    return args.count() > restAt && args.type(restAt).isCharacter();
  }

  /** The start of the bucket of a finite moment. */
  long start(long moment) {
    long local = local(moment);
    long start = localStart(local);
    return zone == null
        ? start
        : moment(start, local, moment, zone, months || width >= DateTimes.MICROS_PER_DAY);
  }

  /** A moment from which on all moments up to a given one have its bucket. */
  long since(long moment) {
    long local = local(moment);
    ZoneOffsetTransition change =
        zone == null ? null : zone.getRules().previousTransition(DateTimes.instant(moment + 1));
    return Math.max(
        moment - (local - localStart(local)),
        change == null ? Long.MIN_VALUE : DateTimes.micros(change.getInstant()));
  }

  /** A later moment, before which all moments from a given one on have its bucket. */
  long until(long moment) {
    long local = local(moment);
    long passed = local - localStart(local);
    // Months differ in length, but last whole days.
    long left =
        months
            ? Math.max(
                Math.min(width, MANY_MONTHS) * SHORTEST_MONTH - passed,
                DateTimes.MICROS_PER_DAY - passed % DateTimes.MICROS_PER_DAY)
            : width - passed;
    long end = moment + Math.min(left, Infinity.TIMESTAMP - Math.max(0, moment));
    ZoneOffsetTransition change =
        zone == null ? null : zone.getRules().nextTransition(DateTimes.instant(moment));
    return change == null ? end : Math.min(end, DateTimes.micros(change.getInstant()));
  }

  private long local(long moment) {
    return zone == null ? moment : DateTimes.toLocal(moment, zone);
  }

  private long localStart(long local) {
    return offset == 0
        ? startFromOrigin(local)
        : DateTimes.plus(startFromOrigin(DateTimes.plus(local, -offset)), offset);
  }

  /** The buckets of a time of day start at midnight. */
  private static long defaultOrigin(Arguments args, boolean months) {
    if (args.type(1).kind() == TypeKind.TIME) {
      return 0;
    }
    return months ? FIRST_OF_YEAR : MONDAY;
  }

  /** Whether a width counts months. */
  private static boolean isMonths(Arguments args, int argument, int row) {
    return !args.type(argument).isNumeric() && args.interval(argument, row).months() != 0;
  }

  static long width(Arguments args, int argument, int row) {
    long width;
    if (args.type(argument).isNumeric()) {
      width = args.longAt(argument, row);
    } else {
      Interval interval = args.interval(argument, row);
      if (interval.months() != 0 && interval.dayTimeMicros() != 0) {
        throw Errors.invalidArgument(
            "the width of TIME_BUCKET cannot have both months and days or time");
      }
      width = interval.months() != 0 ? interval.months() : interval.dayTimeMicros();
    }
    if (width <= 0) {
      throw Errors.invalidArgument("the width of TIME_BUCKET must be positive");
    }
    return width;
  }

  /** An argument as microseconds; those of clocks in a zone, if one is given. */
  static long micros(Arguments args, int argument, int row, @Nullable ZoneId zone) {
    long value = args.longAt(argument, row);
    return switch (args.type(argument).kind()) {
      case DATE -> DateTimes.midnight(value);
      case TIMESTAMP_TZ -> zone == null ? value : DateTimes.toLocal(value, zone);
      default -> value;
    };
  }

  private long startFromOrigin(long micros) {
    if (!months) {
      return TimeBuckets.floor(micros, width, origin);
    }
    TimeBuckets.requireFinite(origin, "origin");
    long buckets = Math.floorDiv(month(micros) - month(origin), width);
    long start = DateTimes.plusMonthsMicros(origin, buckets * width);
    // The origin may be later in its month than the moment is in its own.
    return start <= micros ? start : DateTimes.plusMonthsMicros(origin, (buckets - 1) * width);
  }

  private static long month(long micros) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(micros, DateTimes.MICROS_PER_DAY));
    return date.getYear() * 12L + date.getMonthValue();
  }

  /**
   * When clocks of a zone showed the start of a bucket, last before a moment: an hour that comes
   * twice has its buckets twice.
   *
   * @param ofDays whether the bucket lasts days; it then begins when its start first comes
   */
  private static long moment(long start, long local, long moment, ZoneId zone, boolean ofDays) {
    if (ofDays) {
      return DateTimes.micros(DateTimes.local(start).atZone(zone).toInstant());
    }
    long unchanged = moment - (local - start);
    return DateTimes.toLocal(unchanged, zone) == start ? unchanged : DateTimes.toUtc(start, zone);
  }
}
