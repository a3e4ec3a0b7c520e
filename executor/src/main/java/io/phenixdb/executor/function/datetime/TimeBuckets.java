package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * TIME_BUCKET(width, moment [, zone] [, origin] [, offset]): the start of the bucket. Buckets are
 * counted from the origin; without one those of microseconds from Monday 2000-01-03, so that weeks
 * start on Mondays, and those of months from 2000-01-01. With a time zone, their boundaries follow
 * local time. An offset moves all of them. Buckets of integers are counted from 0. An infinite
 * moment is a bucket of its own.
 */
final class TimeBuckets {
  private static final long MONDAY =
      LocalDate.of(2000, 1, 3).toEpochDay() * DateTimes.MICROS_PER_DAY;
  private static final long FIRST_OF_YEAR =
      LocalDate.of(2000, 1, 1).toEpochDay() * DateTimes.MICROS_PER_DAY;

  private static final int MAX_BUCKETS = 10_000_000;

  private TimeBuckets() {}

  static RowFunction bucket(Arguments args) {
    if (args.type(0).isNumeric()) {
      return ofIntegers(args);
    }
    boolean zoned = args.count() > 2 && args.type(2).isCharacter();
    if (zoned && args.type(1).kind() != TypeKind.TIMESTAMP_TZ) {
      throw Errors.invalidArgument(
          "TIME_BUCKET with a zone needs a TIMESTAMP WITH TIME ZONE, not a " + args.type(1));
    }
    int origin = zoned ? 3 : 2;
    int last = args.count() - 1;
    boolean hasOffset = last >= origin && IntervalCodec.isInterval(args.type(last));
    boolean hasOrigin = (hasOffset ? last - 1 : last) >= origin;
    if (args.count() == 2
        && args.constant(0)
        && !args.isNull(0, 0)
        && !isMonths(args, 0, 0)
        && args.type(1).kind() != TypeKind.DATE
        && args.type(1).kind() != TypeKind.TIME) {
      return even(args);
    }
    IntFunction<ZoneId> zones =
        zoned ? row -> args.prepared(2, row, TimeZones::require) : row -> ZoneOffset.UTC;
    return (row, out) -> {
      boolean months = isMonths(args, 0, row);
      long width = width(args, 0, row);
      ZoneId zone = zoned ? zones.apply(row) : null;
      if (Infinity.is(args.type(1).kind(), args.longAt(1, row))) {
        out.appendLong(args.longAt(1, row));
        return;
      }
      long moment = micros(args, 1, row, null);
      long from = hasOrigin ? micros(args, origin, row, zone) : defaultOrigin(args, months);
      Interval shift = hasOffset ? args.interval(last, row) : Interval.ZERO;
      if (shift.months() != 0 && !months) {
        throw Errors.notSupported(
            "an offset of months for buckets of days or less; give an origin");
      }
      from = shift.months() == 0 ? from : DateTimes.plusMonthsMicros(from, shift.months());
      long offset = shift.dayTimeMicros();
      long local = zone == null ? moment : DateTimes.toLocal(moment, zone);
      long localStart =
          DateTimes.plus(start(months, width, from, DateTimes.plus(local, -offset)), offset);
      long start =
          zone == null
              ? localStart
              : moment(
                  localStart, local, moment, zone, months || width >= DateTimes.MICROS_PER_DAY);
      out.appendLong(out.type().kind() == TypeKind.DATE ? DateTimes.day(start) : start);
    };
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

  private static RowFunction ofIntegers(Arguments args) {
    return (row, out) -> {
      long offset = args.count() > 2 ? args.longAt(2, row) : 0;
      long value = args.longAt(1, row);
      long start = value - remainder(value, width(args, 0, row), offset);
      if (start > value) {
        throw Errors.outOfRange("the bucket of " + value, out.type());
      }
      Integers.check(start, out.type());
      out.appendLong(start);
    };
  }

  /** How far a value is past the start of its bucket. No step of it overflows. */
  private static long remainder(long value, long width, long origin) {
    return Math.floorMod(Math.floorMod(value, width) - Math.floorMod(origin, width), width);
  }

  /** The start of the bucket of a fixed width that holds a timestamp. */
  static long floor(long micros, long width, long origin) {
    requireFinite(origin, "origin");
    return DateTimes.plus(micros, -remainder(micros, width, origin));
  }

  private static void requireFinite(long micros, String role) {
    if (DateTimes.isInfinite(micros)) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "the " + role + " of buckets cannot be infinite");
    }
  }

  /**
   * TIME_BUCKETS(first, last, width [, zone]): every start that TIME_BUCKET gives between them, in
   * order. Where clocks change, a bucket may come twice or before an earlier one.
   */
  static RowFunction between(Arguments args) {

    IntFunction<ZoneId> zones =
        args.count() > 3 ? row -> args.prepared(3, row, TimeZones::require) : row -> ZoneOffset.UTC;
    return (row, out) -> {
      boolean months = isMonths(args, 2, row);
      long origin = args.type(2).isNumeric() ? 0 : defaultOrigin(args, months);
      long width = width(args, 2, row);
      ZoneId zone = zones.apply(row);
      boolean dates = out.elements().type().kind() == TypeKind.DATE;
      long last = micros(args, 1, row, null);
      requireFinite(micros(args, 0, row, null), "start");
      requireFinite(last, "end");
      LongStream.Builder starts = LongStream.builder();
      int count = 0;
      for (long moment = micros(args, 0, row, null); moment <= last; ) {
        long local = DateTimes.toLocal(moment, zone);
        long localStart = start(months, width, origin, local);
        long start =
            moment(localStart, local, moment, zone, months || width >= DateTimes.MICROS_PER_DAY);
        starts.add(dates ? Math.floorDiv(start, DateTimes.MICROS_PER_DAY) : start);
        if (++count > MAX_BUCKETS) {
          throw new DatabaseException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "TIME_BUCKET_GAPFILL has more than "
                  + MAX_BUCKETS
                  + " buckets; narrow the range or widen the buckets");
        }
        long localEnd =
            months
                ? DateTimes.plusMonthsMicros(localStart, width)
                : Math.addExact(localStart, width);
        moment = Math.min(moment + (localEnd - local), nextClockChange(moment, zone));
      }
      long[] sorted = starts.build().sorted().toArray();
      for (int i = 0; i < sorted.length; i++) {
        if (i == 0 || sorted[i] != sorted[i - 1]) {
          out.elements().appendLong(sorted[i]);
        }
      }
      out.endArray();
    };
  }

  private static long nextClockChange(long moment, ZoneId zone) {
    ZoneOffsetTransition change = zone.getRules().nextTransition(DateTimes.instant(moment));
    return change == null ? Long.MAX_VALUE : DateTimes.micros(change.getInstant());
  }

  private static long width(Arguments args, int argument, int row) {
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

  /** Buckets of one width. Most rows are in that of the row before, which takes no division. */
  private static RowFunction even(Arguments args) {
    return new RowFunction() {
      private long start;
      private long end;

      @Override
      public void apply(int row, ColumnBuilder out) {
        long moment = args.longAt(1, row);
        if (moment < start || moment >= end) {
          long width = width(args, 0, row);
          start = start(false, width, MONDAY, moment);
          end = DateTimes.isInfinite(start) ? start : start + width;
        }
        out.appendLong(start);
      }
    };
  }

  /** An argument as microseconds; those of clocks in a zone, if one is given. */
  private static long micros(Arguments args, int argument, int row, @Nullable ZoneId zone) {
    long value = args.longAt(argument, row);
    return switch (args.type(argument).kind()) {
      case DATE -> DateTimes.midnight(value);
      case TIMESTAMP_TZ -> zone == null ? value : DateTimes.toLocal(value, zone);
      default -> value;
    };
  }

  private static long start(boolean months, long width, long origin, long micros) {
    if (!months) {
      return floor(micros, width, origin);
    }
    requireFinite(origin, "origin");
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
