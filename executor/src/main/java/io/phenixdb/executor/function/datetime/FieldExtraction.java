package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.ZonedTime;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.Layout;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;

/** EXTRACT. */
final class FieldExtraction {
  /** In the EPOCH of an interval a year has 365.25 days, and a month has 30. */
  private static final BigDecimal SECONDS_PER_YEAR = BigDecimal.valueOf(31_557_600);

  private static final long SECONDS_PER_MONTH = 30 * 86_400;

  private FieldExtraction() {}

  static RowFunction extract(Arguments args) {

    return (row, out) -> {
      DatetimeField field = args.prepared(0, row, DatetimeField::of);
      if (IntervalCodec.isInterval(args.type(1))) {
        append(out, ofInterval(field, args.interval(1, row), args.type(1)));
        return;
      }
      if (args.type(1).is(ExtendedKind.TIMETZ)) {
        append(out, ofZonedTime(field, ZonedTime.decode(args.value(1, row))));
        return;
      }
      if (!(args.column(1) instanceof LongColumn)) {
        throw Errors.invalidArgument("EXTRACT from a value of " + args.type(1));
      }
      long value = args.longAt(1, row);
      if (Infinity.is(args.type(1).kind(), value)) {
        appendOfInfinity(out, field, value);
      } else {
        append(out, valueOf(field, value, args));
      }
    };
  }

  /** A periodic field is NULL. Any other is infinite, which a DECIMAL cannot be. */
  private static void appendOfInfinity(ColumnBuilder out, DatetimeField field, long value) {
    switch (field) {
      case YEAR, DECADE, CENTURY, MILLENNIUM, ISOYEAR, JULIAN, EPOCH -> {
        double infinity = value > 0 ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        if (out.type().layout() == Layout.DOUBLE) {
          out.appendDouble(infinity);
        } else if (out.type().extension() != null) {
          NumericCodec.append(out, infinity);
        } else {
          throw Errors.notSupported(
              "the "
                  + field
                  + " of an infinite value is not supported; test the value with ISFINITE");
        }
      }
      default -> out.appendNull();
    }
  }

  private static BigDecimal valueOf(DatetimeField field, long value, Arguments args) {
    DataType type = args.type(1);
    return switch (type.kind()) {
      case TIME -> timePart(field, value, type);
      case DATE ->
          field == DatetimeField.EPOCH
              ? BigDecimal.valueOf(Math.multiplyExact(value, 86_400L))
              : part(field, value, 0, type);
      case TIMESTAMP_TZ -> {
        if (field == DatetimeField.EPOCH) {
          yield BigDecimal.valueOf(value, 6);
        }
        long local = DateTimes.toLocal(value, args.context().zone());
        long offsetSeconds = (local - value) / DateTimes.MICROS_PER_SECOND;
        yield switch (field) {
          case TIMEZONE -> BigDecimal.valueOf(offsetSeconds);
          case TIMEZONE_HOUR -> BigDecimal.valueOf(offsetSeconds / 3600);
          case TIMEZONE_MINUTE -> BigDecimal.valueOf(offsetSeconds / 60 % 60);
          default ->
              part(
                  field,
                  DateTimes.day(local),
                  Math.floorMod(local, DateTimes.MICROS_PER_DAY),
                  type);
        };
      }
      case TIMESTAMP ->
          field == DatetimeField.EPOCH
              ? BigDecimal.valueOf(value, 6)
              : part(
                  field,
                  Math.floorDiv(value, DateTimes.MICROS_PER_DAY),
                  Math.floorMod(value, DateTimes.MICROS_PER_DAY),
                  type);
      default -> throw Errors.invalidArgument("EXTRACT from a value of " + type);
    };
  }

  private static BigDecimal ofZonedTime(DatetimeField field, ZonedTime time) {
    int offsetSeconds = time.offsetSeconds();
    return switch (field) {
      case TIMEZONE -> BigDecimal.valueOf(offsetSeconds);
      case TIMEZONE_HOUR -> BigDecimal.valueOf(offsetSeconds / 3600);
      case TIMEZONE_MINUTE -> BigDecimal.valueOf(offsetSeconds / 60 % 60);
      default ->
          timePart(
              field,
              field == DatetimeField.EPOCH ? time.utcMicros() : time.micros(),
              DataType.TIMETZ);
    };
  }

  private static BigDecimal part(DatetimeField field, long day, long micros, DataType type) {
    LocalDate date = LocalDate.ofEpochDay(day);
    return switch (field) {
      case YEAR -> BigDecimal.valueOf(withoutZero(date.getYear()));
      case QUARTER -> BigDecimal.valueOf((date.getMonthValue() + 2) / 3);
      case MONTH -> BigDecimal.valueOf(date.getMonthValue());
      case WEEK -> BigDecimal.valueOf(date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
      case DAY -> BigDecimal.valueOf(date.getDayOfMonth());
      case DOW -> BigDecimal.valueOf(date.getDayOfWeek().getValue() % 7);
      case ISODOW -> BigDecimal.valueOf(date.getDayOfWeek().getValue());
      case DOY -> BigDecimal.valueOf(date.getDayOfYear());
      case DECADE -> BigDecimal.valueOf(Math.floorDiv(date.getYear(), 10));
      case CENTURY -> {
        int year = date.getYear();
        yield BigDecimal.valueOf(year > 0 ? (year + 99) / 100 : year / 100 - 1);
      }
      case MILLENNIUM -> {
        int year = date.getYear();
        yield BigDecimal.valueOf(year > 0 ? (year + 999) / 1000 : year / 1000 - 1);
      }
      case ISOYEAR -> BigDecimal.valueOf(withoutZero(date.get(IsoFields.WEEK_BASED_YEAR)));
      case JULIAN ->
          BigDecimal.valueOf(date.getLong(JulianFields.JULIAN_DAY))
              .add(BigDecimal.valueOf(Math.round(micros / 86_400.0), 6));
      default -> timePart(field, micros, type);
    };
  }

  /** A year as it is counted: the one before the year 1 is -1. */
  private static int withoutZero(int year) {
    return year > 0 ? year : year - 1;
  }

  private static BigDecimal timePart(DatetimeField field, long micros, DataType type) {
    long inMinute = micros % DateTimes.MICROS_PER_MINUTE;
    return switch (field) {
      case HOUR -> BigDecimal.valueOf(micros / DateTimes.MICROS_PER_HOUR);
      case MINUTE -> BigDecimal.valueOf(micros / DateTimes.MICROS_PER_MINUTE % 60);
      case SECOND -> BigDecimal.valueOf(inMinute, 6);
      case MILLISECOND -> BigDecimal.valueOf(inMinute, 3);
      case MICROSECOND -> BigDecimal.valueOf(inMinute);
      case EPOCH -> BigDecimal.valueOf(micros, 6);
      default -> throw Errors.invalidArgument("a value of " + type + " has no " + field);
    };
  }

  private static BigDecimal ofInterval(DatetimeField field, Interval interval, DataType type) {
    long months = interval.months();
    long micros = interval.micros();
    return switch (field) {
      case MILLENNIUM -> BigDecimal.valueOf(months / 12_000);
      case CENTURY -> BigDecimal.valueOf(months / 1_200);
      case DECADE -> BigDecimal.valueOf(months / 120);
      case YEAR -> BigDecimal.valueOf(months / 12);
      case QUARTER -> BigDecimal.valueOf(months % 12 / 3 + 1);
      case MONTH -> BigDecimal.valueOf(months % 12);
      case DAY -> BigDecimal.valueOf(interval.days());
      case EPOCH ->
          BigDecimal.valueOf(months / 12)
              .multiply(SECONDS_PER_YEAR)
              .add(BigDecimal.valueOf(months % 12 * SECONDS_PER_MONTH + interval.days() * 86_400L))
              .add(BigDecimal.valueOf(micros, 6));
      default -> timePart(field, micros, type);
    };
  }

  private static void append(ColumnBuilder out, BigDecimal value) {
    switch (out.type().kind()) {
      case DECIMAL, EXTENDED -> Decimals.append(out, value);
      case REAL, DOUBLE -> out.appendDouble(value.doubleValue());
      default -> out.appendLong(value.setScale(0, java.math.RoundingMode.FLOOR).longValue());
    }
  }
}
