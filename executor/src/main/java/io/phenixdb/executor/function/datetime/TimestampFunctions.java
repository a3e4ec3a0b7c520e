package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;

/** Functions that make timestamps: of their parts, of another zone, of a grid. */
final class TimestampFunctions {
  private TimestampFunctions() {}

  static RowFunction toDate(Arguments args) {
    return (row, out) ->
        out.appendLong(
            TimestampPattern.parse(args.string(0, row), args.prepared(1, row, TimestampFormat::of))
                .local()
                .toLocalDate()
                .toEpochDay());
  }

  static long ofParts(Arguments args, int row) {
    double seconds = args.doubleAt(5, row);
    try {
      LocalDateTime minute =
          LocalDateTime.of(
              DatetimeFunctions.year(args.intAt(0, row)),
              args.intAt(1, row),
              args.intAt(2, row),
              args.intAt(3, row),
              args.intAt(4, row));
      if (!(seconds >= 0 && seconds <= 60)) {
        throw new DateTimeException("second " + seconds);
      }
      return DateTimes.plus(
          DateTimes.finite(DateTimes.micros(minute)),
          Math.round(seconds * DateTimes.MICROS_PER_SECOND));
    } catch (DateTimeException e) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "there is no such moment: " + e.getMessage(), e);
    }
  }

  static long time(Arguments args, int row) {
    long hour = args.longAt(0, row);
    long minute = args.longAt(1, row);
    double seconds = args.doubleAt(2, row);
    long micros =
        hour * DateTimes.MICROS_PER_HOUR
            + minute * DateTimes.MICROS_PER_MINUTE
            + Math.round(seconds * DateTimes.MICROS_PER_SECOND);
    if (hour < 0
        || minute < 0
        || minute > 59
        || !(seconds >= 0 && seconds <= 60)
        || micros > DateTimes.MICROS_PER_DAY) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "there is no time " + hour + ":" + minute + ":" + seconds);
    }
    return micros;
  }

  /** As {@link #inZone}, for a zone that is given by its distance to UTC. */
  private static long atOffset(Arguments args, int row) {
    long value = args.longAt(1, row);
    if (DateTimes.isInfinite(value)) {
      return value;
    }
    Interval offset = args.interval(0, row);
    if (offset.months() != 0 || offset.days() != 0) {
      throw Errors.invalidArgument("the offset of a time zone cannot have months or days");
    }
    long micros = offset.micros() - offset.micros() % DateTimes.MICROS_PER_SECOND;
    return DateTimes.plus(value, args.type(1).kind() == TypeKind.TIMESTAMP_TZ ? micros : -micros);
  }

  /** The wall clock of a zone at a moment, or the moment of a zone's wall clock. */
  static RowFunction inZone(Arguments args) {
    if (IntervalCodec.isInterval(args.type(0))) {
      return (row, out) -> out.appendLong(atOffset(args, row));
    }
    TypeKind kind = args.type(1).kind();
    return (row, out) -> {
      ZoneId zone = args.prepared(0, row, TimeZones::require);
      long value = args.longAt(1, row);
      out.appendLong(
          switch (kind) {
            case TIMESTAMP_TZ -> DateTimes.toLocal(value, zone);
            case DATE -> DateTimes.toUtc(DateTimes.midnight(value), zone);
            case TIMESTAMP ->
                DateTimes.toUtc(value, TimeZones.at(args.string(0, row), zone, value));
            default -> throw Errors.invalidArgument("AT TIME ZONE of a value of " + args.type(1));
          });
    };
  }

  static long gridPoint(Arguments args, int row) {
    if (DateTimes.isInfinite(args.longAt(1, row))) {
      return args.longAt(1, row);
    }
    long origin = DateTimes.finite(args.longAt(2, row));
    Interval stride = args.interval(0, row);
    if (stride.months() != 0) {
      throw Errors.notSupported("the width of DATE_BIN cannot have months or years");
    }
    long width = stride.dayTimeMicros();
    if (width <= 0) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "the width of DATE_BIN must be positive");
    }
    return TimeBuckets.floor(args.longAt(1, row), width, origin);
  }

  static RowFunction timestamp(Arguments args) {
    boolean text = args.type(0).isCharacter();
    if (text && args.count() < 2) {
      throw Errors.invalidArgument("TO_TIMESTAMP of a text needs a format, such as 'YYYY-MM-DD'");
    }
    return (row, out) -> {
      if (text) {
        TimestampPattern.Moment moment =
            TimestampPattern.parse(args.string(0, row), args.prepared(1, row, TimestampFormat::of));
        ZoneId zone = moment.offset() == null ? args.context().zone() : moment.offset();
        out.appendLong(DateTimes.toUtc(DateTimes.micros(moment.local()), zone));
      } else {
        appendEpoch(args, row, out);
      }
    };
  }

  /** Whether the decimal text of some seconds rounds to the same microsecond as their product. */
  private static boolean isClearlyRounded(double seconds) {
    double scale = DateTimes.MICROS_PER_SECOND;
    double rest = Math.fma(seconds, scale, -Math.rint(seconds * scale));
    return Math.abs(rest) + Math.ulp(seconds) * scale / 2 < 0.499;
  }

  private static void appendEpoch(Arguments args, int row, ColumnBuilder out) {
    Object given = args.type(0).extension() != null ? args.number(0, row) : args.boxed(0, row);
    if (given instanceof Double seconds && !Double.isFinite(seconds)) {
      if (Double.isNaN(seconds)) {
        throw new DatabaseException(SqlState.DATETIME_FIELD_OVERFLOW, "a timestamp cannot be NaN");
      }
      out.appendLong(seconds > 0 ? Infinity.TIMESTAMP : -Infinity.TIMESTAMP);
      return;
    }
    if (given instanceof Double seconds && isClearlyRounded(seconds)) {
      out.appendLong(DateTimes.finite((long) Math.rint(seconds * DateTimes.MICROS_PER_SECOND)));
      return;
    }
    BigDecimal seconds =
        args.column(0) instanceof DoubleColumn doubles
            ? BigDecimal.valueOf(doubles.get(args.position(0, row)))
            : Decimals.get(args.column(0), args.position(0, row));
    try {
      out.appendLong(
          DateTimes.finite(
              seconds.movePointRight(6).setScale(0, RoundingMode.HALF_UP).longValueExact()));
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(DataType.TIMESTAMP_TZ);
    }
  }
}
