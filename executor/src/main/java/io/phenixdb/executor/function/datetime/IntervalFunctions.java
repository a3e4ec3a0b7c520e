package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** The functions and operators of INTERVAL. They take arguments of any type of intervals. */
public final class IntervalFunctions {
  private IntervalFunctions() {}

  private interface Computation {
    Interval apply(Arguments args, int row);
  }

  /** The computation of a function. */
  public static RowFunction.Factory of(IntervalFunction function) {
    return switch (function) {
      case INTERVAL_ADD -> giving((args, row) -> args.interval(0, row).plus(args.interval(1, row)));
      case INTERVAL_SUBTRACT ->
          giving((args, row) -> args.interval(0, row).minus(args.interval(1, row)));
      case INTERVAL_NEGATE -> unary(Interval::negated);
      case INTERVAL_ABS -> unary(value -> value.signum() < 0 ? value.negated() : value);
      case INTERVAL_TIMES_NUMBER ->
          giving((args, row) ->
              IntervalArithmetic.times(args.interval(0, row), args.doubleAt(1, row)));
      case NUMBER_TIMES_INTERVAL ->
          giving((args, row) ->
              IntervalArithmetic.times(args.interval(1, row), args.doubleAt(0, row)));
      case INTERVAL_DIVIDE ->
          giving((args, row) ->
              IntervalArithmetic.divided(args.interval(0, row), args.doubleAt(1, row)));
      case DATE_PLUS_INTERVAL,
          TIME_PLUS_INTERVAL,
          TIMESTAMP_PLUS_INTERVAL,
          TIMESTAMP_TZ_PLUS_INTERVAL ->
          args -> shift(args, 0, false);
      case INTERVAL_PLUS_DATE,
          INTERVAL_PLUS_TIME,
          INTERVAL_PLUS_TIMESTAMP,
          INTERVAL_PLUS_TIMESTAMP_TZ ->
          args -> shift(args, 1, false);
      case DATE_MINUS_INTERVAL,
          TIME_MINUS_INTERVAL,
          TIMESTAMP_MINUS_INTERVAL,
          TIMESTAMP_TZ_MINUS_INTERVAL ->
          args -> shift(args, 0, true);
      case TIME_DIFFERENCE -> giving(IntervalFunctions::difference);
      case TIMESTAMP_DIFFERENCE, TIMESTAMP_TZ_DIFFERENCE ->
          giving((args, row) -> IntervalArithmetic.justifyHours(difference(args, row)));
      case JUSTIFY_HOURS -> unary(IntervalArithmetic::justifyHours);
      case JUSTIFY_DAYS -> unary(IntervalArithmetic::justifyDays);
      case JUSTIFY_INTERVAL -> unary(IntervalArithmetic::justify);
      case TIMESTAMP_AGE, TIMESTAMP_TZ_AGE, TIMESTAMP_AGE_TODAY, TIMESTAMP_TZ_AGE_TODAY ->
          giving((args, row) -> Age.of(args, 0, row).interval());
      case MAKE_INTERVAL -> giving(IntervalFunctions::ofFields);
    };
  }

  private static RowFunction.Factory giving(Computation computation) {
    return args -> (row, out) -> IntervalCodec.append(out, computation.apply(args, row));
  }

  private static RowFunction.Factory unary(UnaryOperator<Interval> function) {
    return giving((args, row) -> function.apply(args.interval(0, row)));
  }

  /**
   * Adds or subtracts an interval. The result of a date is a date if the call says so.
   *
   * @param moment the position of the date, time or timestamp; the other argument is the interval
   */
  static RowFunction shift(Arguments args, int moment, boolean subtract) {
    TypeKind kind = args.type(moment).kind();
    ZoneId zone = kind == TypeKind.TIMESTAMP_TZ ? args.context().zone() : ZoneOffset.UTC;
    return (row, out) -> {
      long value = args.longAt(moment, row);
      Interval interval = args.interval(1 - moment, row);
      if (kind == TypeKind.TIME) {
        long time = interval.micros() % DateTimes.MICROS_PER_DAY;
        out.appendLong(
            Math.floorMod(subtract ? value - time : value + time, DateTimes.MICROS_PER_DAY));
        return;
      }
      long start = kind == TypeKind.DATE ? DateTimes.midnight(value) : value;
      long end = IntervalArithmetic.shifted(start, subtract ? interval.negated() : interval, zone);
      out.appendLong(out.type().kind() == TypeKind.DATE ? DateTimes.day(end) : end);
    };
  }

  private static Interval difference(Arguments args, int row) {
    return new Interval(0, 0, DatetimeFunctions.finiteMicros(args, 0, row))
        .minus(new Interval(0, 0, DatetimeFunctions.finiteMicros(args, 1, row)));
  }

  private static Interval ofFields(Arguments args, int row) {
    long[] fields = new long[6];
    Arrays.setAll(fields, i -> i < args.count() ? args.longAt(i, row) : 0);
    double seconds = args.count() > fields.length ? args.doubleAt(fields.length, row) : 0;
    double micros = Math.rint(seconds * DateTimes.MICROS_PER_SECOND);
    if (!(Math.abs(micros) < 0x1p63)) {
      throw Interval.overflow();
    }
    long time = fields[4] * DateTimes.MICROS_PER_HOUR + fields[5] * DateTimes.MICROS_PER_MINUTE;
    return Interval.of(fields[0] * 12 + fields[1], fields[2] * 7 + fields[3], time)
        .plus(new Interval(0, 0, (long) micros));
  }
}
