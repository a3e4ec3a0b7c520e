package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.DateTimes;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.storage.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.TypeKind;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * TIME_BUCKET(width, moment [, zone] [, origin]): the start of the bucket. Buckets are counted from
 * the origin; without one those of microseconds from Monday 2000-01-03, so that weeks start on
 * Mondays, and those of months from 2000-01-01. With a zone they begin when its clocks say so.
 */
final class TimeBuckets {
  private static final long MONDAY =
      LocalDate.of(2000, 1, 3).toEpochDay() * DateTimes.MICROS_PER_DAY;
  private static final long FIRST_OF_YEAR =
      LocalDate.of(2000, 1, 1).toEpochDay() * DateTimes.MICROS_PER_DAY;

  private static final int MAX_BUCKETS = 10_000_000;

  private TimeBuckets() {}

  static RowFunction bucket(Arguments args) {
    boolean months = args.type(0).kind() == TypeKind.INTERVAL_MONTH;
    boolean zoned = args.count() > 2 && args.type(2).isCharacter();
    if (zoned && args.type(1).kind() != TypeKind.TIMESTAMP_TZ) {
      throw Errors.invalidArgument(
          "TIME_BUCKET with a zone needs a TIMESTAMP WITH TIME ZONE, not a " + args.type(1));
    }
    int origin = zoned ? 3 : 2;
    if (!months && args.count() == 2 && args.constant(0) && args.type(1).kind() != TypeKind.DATE) {
      return even(args);
    }
    IntFunction<ZoneId> zones = zoned ? args.meaning(2, TimeZones::require) : row -> ZoneOffset.UTC;
    return (row, out) -> {
      long width = width(args, 0, row);
      ZoneId zone = zoned ? zones.apply(row) : null;
      long moment = micros(args, 1, row, null);
      long from = months ? FIRST_OF_YEAR : MONDAY;
      from = args.count() > origin ? micros(args, origin, row, zone) : from;
      long start;
      if (zone == null) {
        start = start(months, width, from, moment);
      } else {
        long local = DateTimes.toLocal(moment, zone);
        start = moment(start(months, width, from, local), local, moment, zone);
      }
      out.appendLong(
          out.type().kind() == TypeKind.DATE
              ? Math.floorDiv(start, DateTimes.MICROS_PER_DAY)
              : start);
    };
  }

  /** TIME_BUCKETS(first, last, width [, zone]): every start that TIME_BUCKET gives between them. */
  static RowFunction between(Arguments args) {
    boolean months = args.type(2).kind() == TypeKind.INTERVAL_MONTH;
    long origin = months ? FIRST_OF_YEAR : MONDAY;
    IntFunction<ZoneId> zones =
        args.count() > 3 ? args.meaning(3, TimeZones::require) : row -> ZoneOffset.UTC;
    return (row, out) -> {
      long width = width(args, 2, row);
      ZoneId zone = zones.apply(row);
      boolean dates = out.elements().type().kind() == TypeKind.DATE;
      long last = micros(args, 1, row, null);
      long latest = Long.MIN_VALUE;
      int count = 0;
      for (long moment = micros(args, 0, row, null); moment <= last; ) {
        long local = DateTimes.toLocal(moment, zone);
        long localStart = start(months, width, origin, local);
        long start = moment(localStart, local, moment, zone);
        start = dates ? Math.floorDiv(start, DateTimes.MICROS_PER_DAY) : start;
        if (start > latest) {
          out.elements().appendLong(start);
          latest = start;
        }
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
      out.endArray();
    };
  }

  private static long nextClockChange(long moment, ZoneId zone) {
    ZoneOffsetTransition change = zone.getRules().nextTransition(DateTimes.instant(moment));
    return change == null ? Long.MAX_VALUE : DateTimes.micros(change.getInstant());
  }

  private static long width(Arguments args, int argument, int row) {
    long width = args.longAt(argument, row);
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
          end = start + width;
        }
        out.appendLong(start);
      }
    };
  }

  /** An argument as microseconds; those of clocks in a zone, if one is given. */
  private static long micros(Arguments args, int argument, int row, @Nullable ZoneId zone) {
    long value = args.longAt(argument, row);
    return switch (args.type(argument).kind()) {
      case DATE -> Math.multiplyExact(value, DateTimes.MICROS_PER_DAY);
      case TIMESTAMP_TZ -> zone == null ? value : DateTimes.toLocal(value, zone);
      default -> value;
    };
  }

  private static long start(boolean months, long width, long origin, long micros) {
    if (!months) {
      return origin + Math.floorDiv(micros - origin, width) * width;
    }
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
   */
  private static long moment(long start, long local, long moment, ZoneId zone) {
    long unchanged = moment - (local - start);
    return DateTimes.toLocal(unchanged, zone) == start ? unchanged : DateTimes.toUtc(start, zone);
  }
}
