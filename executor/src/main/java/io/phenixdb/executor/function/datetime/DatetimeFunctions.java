package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowCall;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.number.ArithmeticOperation;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Functions of dates, times and intervals. */
public final class DatetimeFunctions {
  private DatetimeFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(DatetimeFunction function) {
    return switch (function) {
      case EXTRACT ->
          args ->
              FieldExtraction.extract(args).withKernel(type -> DatetimeKernels.extract(args, type));
      case DATE_TRUNC, DATE_TRUNC_IN_ZONE -> Truncation::truncate;
      case ISFINITE -> DatetimeFunctions::isFinite;
      case DATETIME_PLUS -> args -> shift(args, 1);
      case DAYS_PLUS -> args -> IntervalFunctions.shift(args, 0, false);
      case DATETIME_MINUS -> args -> shift(args, -1);
      case DAYS_MINUS -> args -> IntervalFunctions.shift(args, 0, true);
      case DATETIME_DIFFERENCE -> DatetimeFunctions::difference;
      case TIMESTAMPDIFF -> DatetimeFunctions::fullUnits;
      case LAST_DAY -> DatetimeFunctions::lastDay;
      case MAKE_DATE ->
          args ->
              (row, out) ->
                  out.appendLong(
                      date(args.longAt(0, row), args.longAt(1, row), args.longAt(2, row)));
      case MAKE_TIME -> args -> (row, out) -> out.appendLong(TimestampFunctions.time(args, row));
      case MAKE_TIMESTAMP ->
          args -> (row, out) -> out.appendLong(TimestampFunctions.ofParts(args, row));
      case TO_DATE -> TimestampFunctions::toDate;
      case TO_TIMESTAMP -> TimestampFunctions::timestamp;
      case TIMEZONE -> TimestampFunctions::inZone;
      case DATE_BIN ->
          args -> (row, out) -> out.appendLong(TimestampFunctions.gridPoint(args, row));
      case TIME_BUCKET -> TimeBuckets::bucket;
      case TIME_BUCKETS -> TimeBuckets::between;
      case CURRENT_DATE ->
          args ->
              (row, out) -> out.appendLong(Math.floorDiv(localNow(args), DateTimes.MICROS_PER_DAY));
      case CURRENT_TIME ->
          args ->
              (row, out) ->
                  out.appendLong(
                      DateTimes.roundToPrecision(
                              Math.floorMod(localNow(args), DateTimes.MICROS_PER_DAY),
                              out.type().precision())
                          % DateTimes.MICROS_PER_DAY);
      case LOCALTIMESTAMP ->
          args ->
              (row, out) ->
                  out.appendLong(
                      DateTimes.roundToPrecision(localNow(args), out.type().precision()));
      case STATEMENT_TIMESTAMP ->
          args -> (row, out) -> out.appendLong(DateTimes.micros(args.context().statementStart()));
      case CLOCK_TIMESTAMP ->
          args ->
              (row, out) ->
                  out.appendLong(DateTimes.micros(args.context().sessions().currentTime()));
      case CURRENT_TIMESTAMP ->
          args ->
              (row, out) ->
                  out.appendLong(
                      DateTimes.roundToPrecision(
                          out.type().kind() == TypeKind.TIMESTAMP
                              ? localNow(args)
                              : DateTimes.micros(args.context().now()),
                          out.type().precision()));
    };
  }

  private static RowFunction isFinite(Arguments args) {
    TypeKind kind = args.type(0).kind();
    return switch (kind) {
      case EXTENDED -> (row, out) -> out.appendLong(1);
      case NULL, DATE, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS ->
          (row, out) -> out.appendLong(Infinity.is(kind, args.longAt(0, row)) ? 0 : 1);
      default ->
          throw new DatabaseException(
              SqlState.UNDEFINED_FUNCTION,
              "ISFINITE takes a date, timestamp or interval, not a value of " + args.type(0));
    };
  }

  private static long localNow(Arguments args) {
    return DateTimes.toLocal(DateTimes.micros(args.context().now()), args.context().zone());
  }

  /** The year of a date that is made of its parts: a negative one is before Christ. */
  static int year(long given) {
    if (given == 0) {
      throw new DateTimeException("there is no year 0");
    }
    return Math.toIntExact(given < 0 ? given + 1 : given);
  }

  private static long date(long year, long month, long day) {
    try {
      return DateTimes.finiteDate(
          LocalDate.of(year(year), Math.toIntExact(month), Math.toIntExact(day)).toEpochDay());
    } catch (DateTimeException | ArithmeticException e) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "there is no date with year " + year + ", month " + month + " and day " + day,
          e);
    }
  }

  private static RowFunction shift(Arguments args, int sign) {
    if (args.type(1).kind() != TypeKind.INTERVAL_MICROS) {
      return IntervalFunctions.shift(args, 0, sign < 0);
    }
    TypeKind kind = args.type(0).kind();
    return (row, out) -> {
      long value = args.longAt(0, row);
      DataType type = out.type();
      try {
        long amount = Math.multiplyExact(args.longAt(1, row), (long) sign);
        long shifted;
        if (kind == TypeKind.DATE && type.kind() == TypeKind.DATE) {
          shifted =
              DateTimes.isInfiniteDate(value)
                  ? value
                  : DateTimes.finiteDate(value + Math.floorDiv(amount, DateTimes.MICROS_PER_DAY));
        } else if (kind == TypeKind.TIME) {
          shifted = Math.floorMod(Math.addExact(value, amount), DateTimes.MICROS_PER_DAY);
        } else {
          shifted = DateTimes.plus(value, amount);
        }
        out.appendLong(shifted);
      } catch (ArithmeticException e) {
        throw Errors.datetimeOverflow(type);
      }
    };
  }

  /** A date or timestamp as microseconds, for a difference; 22008 for an infinite one. */
  static long finiteMicros(Arguments args, int argument, int row) {
    long value = args.longAt(argument, row);
    TypeKind kind = args.type(argument).kind();
    if (Infinity.is(kind, value)) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "cannot subtract infinite dates or timestamps");
    }
    return kind == TypeKind.DATE ? DateTimes.midnight(value) : value;
  }

  private static RowFunction difference(Arguments args) {
    return (row, out) -> {
      long left = finiteMicros(args, 0, row);
      long right = finiteMicros(args, 1, row);
      try {
        out.appendLong(
            out.type().kind() == TypeKind.INTERVAL_MONTH
                ? months(right, left)
                : Math.subtractExact(left, right));
      } catch (ArithmeticException e) {
        throw Errors.datetimeOverflow(out.type());
      }
    };
  }

  /** Whole months from one timestamp to another, negative backwards. */
  private static long months(long from, long to) {
    return ChronoUnit.MONTHS.between(DateTimes.local(from), DateTimes.local(to));
  }

  private static RowFunction fullUnits(Arguments args) {
    return (row, out) -> {
      DatetimeField field = args.prepared(0, row, DatetimeField::of);
      long from = finiteMicros(args, 1, row);
      long to = finiteMicros(args, 2, row);
      try {
        int months = field.length().months();
        out.appendLong(
            months > 0 ? months(from, to) / months : Math.subtractExact(to, from) / unit(field));
      } catch (ArithmeticException e) {
        throw Errors.datetimeOverflow(out.type());
      }
    };
  }

  private static long unit(DatetimeField field) {
    long micros = field.length().dayTimeMicros();
    if (micros == 0) {
      throw Errors.invalidArgument("a difference cannot be counted in " + field);
    }
    return micros;
  }

  private static RowFunction lastDay(Arguments args) {
    return (row, out) -> {
      long value = args.longAt(0, row);
      long day = args.type(0).kind() == TypeKind.DATE ? value : DateTimes.day(value);
      LocalDate date = LocalDate.ofEpochDay(day);
      out.appendLong(
          DateTimes.isInfiniteDate(day)
              ? day
              : date.withDayOfMonth(date.lengthOfMonth()).toEpochDay());
    };
  }

  /** An interval times or divided by a number that is no integer. */
  public static Evaluator scaledInterval(
      ArithmeticOperation operation, Evaluator left, Evaluator right, DataType type) {
    RowFunction.Factory function =
        args ->
            (row, out) -> {
              BigDecimal a = number(args.column(0), args.position(0, row));
              BigDecimal b = number(args.column(1), args.position(1, row));
              if (operation == ArithmeticOperation.DIVIDE && b.signum() == 0) {
                throw Errors.divisionByZero();
              }
              BigDecimal result =
                  switch (operation) {
                    case MULTIPLY -> a.multiply(b);
                    case DIVIDE -> a.divide(b, 0, RoundingMode.HALF_UP);
                    default ->
                        throw Errors.notSupported(
                            "an interval can only be multiplied or divided by a number");
                  };
              try {
                out.appendLong(result.setScale(0, RoundingMode.HALF_UP).longValueExact());
              } catch (ArithmeticException e) {
                throw Errors.datetimeOverflow(type);
              }
            };
    return new RowCall(function, List.of(left, right), type, true, true);
  }

  private static BigDecimal number(ColumnVector column, int row) {
    if (column instanceof DoubleColumn doubles) {
      double value = doubles.get(row);
      if (!Double.isFinite(value)) {
        throw Errors.invalidArgument("an interval cannot be scaled by " + value);
      }
      return BigDecimal.valueOf(value);
    }
    return Decimals.get(column, row);
  }
}
