package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.IntFunction;

/** DATE_TRUNC, and FLOOR and CEIL to a unit. */
public final class Truncation {
  private Truncation() {}

  static RowFunction truncate(Arguments args) {
    IntFunction<DatetimeField> fields = row -> args.prepared(0, row, DatetimeField::of);
    TypeKind kind = args.type(1).kind();
    if (IntervalCodec.isInterval(args.type(1))) {
      return (row, out) ->
          IntervalCodec.append(out, wholeUnits(fields.apply(row), args.interval(1, row)));
    }
    ZoneId sessionZone = args.context().zone();
    IntFunction<ZoneId> zones =
        args.count() > 2 ? row -> args.prepared(2, row, TimeZones::require) : row -> sessionZone;
    RowFunction rows =
        (row, out) -> {
          DatetimeField field = fields.apply(row);
          long value = args.longAt(1, row);
          out.appendLong(
              Infinity.is(kind, value)
                  ? value
                  : switch (kind) {
                    case DATE -> floorDate(field, value);
                    case TIME -> floorTime(field, value);
                    case TIMESTAMP_TZ -> floorInstant(field, value, zones.apply(row));
                    default -> floor(field, value);
                  });
        };
    return args.count() > 2 ? rows : rows.withKernel(type -> DatetimeKernels.truncate(args, type));
  }

  /** Arguments: field name, value; the first start of the field's unit that is not before it. */
  public static long ceiling(Arguments args, int row) {
    DatetimeField field = args.prepared(0, row, DatetimeField::of);
    TypeKind kind = args.type(1).kind();
    long value = args.longAt(1, row);
    ZoneId zone = kind == TypeKind.TIMESTAMP_TZ ? args.context().zone() : ZoneOffset.UTC;
    long micros = kind == TypeKind.DATE ? DateTimes.midnight(value) : value;
    long floor = DateTimes.isInfinite(micros) ? micros : floorInstant(field, micros, zone);
    if (floor == micros) {
      return value;
    }
    long next = IntervalArithmetic.shifted(floor, field.length(), zone);
    return kind == TypeKind.DATE
        ? DateTimes.day(next)
        : kind == TypeKind.TIME ? next % DateTimes.MICROS_PER_DAY : next;
  }

  private static long floorInstant(DatetimeField field, long micros, ZoneId zone) {
    // An hour that clocks show twice is two hours.
    return field.micros() > 0 && field != DatetimeField.DAY
        ? DateTimes.floorInZone(micros, field.micros(), zone)
        : DateTimes.toUtc(floor(field, DateTimes.toLocal(micros, zone)), zone);
  }

  /** An interval without what is less than a unit. */
  private static Interval wholeUnits(DatetimeField field, Interval interval) {
    long months = field.length().months();
    if (months > 0) {
      return Interval.of(interval.months() / months * months, 0, 0);
    }
    long unit = field.micros();
    if (unit == 0) {
      throw Errors.invalidArgument("an interval cannot be truncated to " + field);
    }
    long micros = field == DatetimeField.DAY ? 0 : interval.micros() / unit * unit;
    return new Interval(interval.months(), interval.days(), micros);
  }

  private static long floorTime(DatetimeField field, long micros) {
    return switch (field) {
      case MICROSECOND, MILLISECOND, SECOND, MINUTE, HOUR -> floor(field, micros);
      default -> throw Errors.invalidArgument("a TIME cannot be truncated to " + field);
    };
  }

  /** The start of the field's unit that holds a timestamp. */
  private static long floor(DatetimeField field, long micros) {
    long unit = field.micros();
    if (unit > 0) {
      return Math.floorDiv(micros, unit) * unit;
    }
    return DateTimes.midnight(floorDate(field, DateTimes.day(micros)));
  }

  static long floorDate(DatetimeField field, long days) {
    LocalDate date = LocalDate.ofEpochDay(days);
    LocalDate first =
        switch (field) {
          case MICROSECOND, MILLISECOND, SECOND, MINUTE, HOUR, DAY -> date;
          case WEEK -> date.minusDays(date.getDayOfWeek().getValue() - 1L);
          case MONTH -> date.withDayOfMonth(1);
          case QUARTER -> LocalDate.of(date.getYear(), (date.getMonthValue() - 1) / 3 * 3 + 1, 1);
          case YEAR -> LocalDate.of(date.getYear(), 1, 1);
          case DECADE -> LocalDate.of(Math.floorDiv(date.getYear(), 10) * 10, 1, 1);
          case CENTURY -> LocalDate.of(Math.floorDiv(date.getYear() - 1, 100) * 100 + 1, 1, 1);
          case MILLENNIUM -> LocalDate.of(Math.floorDiv(date.getYear() - 1, 1000) * 1000 + 1, 1, 1);
          default -> throw Errors.invalidArgument("nothing can be truncated to " + field);
        };
    return first.toEpochDay();
  }
}
