package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.ZonedTime;
import io.phenixdb.planner.catalog.builtin.ZonedTimeFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import java.time.ZoneOffset;

/** The functions and operators of TIME WITH TIME ZONE. */
public final class ZonedTimeFunctions {
  private ZonedTimeFunctions() {}

  /** The computation of a function. */
  public static BoxedFunction of(ZonedTimeFunction function) {
    return switch (function) {
      case TIMETZ_PLUS_INTERVAL -> (args, row) -> shifted(args, row, 1);
      case TIMETZ_MINUS_INTERVAL -> (args, row) -> shifted(args, row, -1);
      case DATE_PLUS_TIMETZ ->
          (args, row) ->
              DateTimes.plus(
                  DateTimes.midnight(args.longAt(0, row)),
                  ZonedTime.decode(args.value(1, row)).utcMicros());
      case TIMETZ_IN_ZONE -> ZonedTimeFunctions::inZone;
      case TIMETZ_AT_OFFSET -> ZonedTimeFunctions::atOffset;
    };
  }

  private static byte[] shifted(Arguments args, int row, int sign) {
    ZonedTime time = ZonedTime.decode(args.value(0, row));
    long amount = args.interval(1, row).micros() % DateTimes.MICROS_PER_DAY;
    return ZonedTime.at(time.utcMicros() + sign * amount, time.offsetSeconds())
        .encode(DataType.TIMETZ);
  }

  private static byte[] atOffset(Arguments args, int row) {
    Interval east = args.interval(0, row);
    long seconds = east.micros() / DateTimes.MICROS_PER_SECOND;
    if (east.months() != 0 || east.days() != 0) {
      throw Errors.invalidArgument("the offset of a time zone cannot have months or days");
    } else if (Math.abs(seconds) > Integer.MAX_VALUE) {
      throw Errors.invalidArgument("the offset of a time zone cannot be " + seconds + " seconds");
    }
    int offset = (int) seconds;
    return ZonedTime.at(ZonedTime.decode(args.value(1, row)).utcMicros(), offset)
        .encode(DataType.TIMETZ);
  }

  private static byte[] inZone(Arguments args, int row) {
    ZoneOffset offset =
        args.prepared(0, row, TimeZones::require)
            .getRules()
            .getOffset(args.context().statementStart());
    return ZonedTime.at(ZonedTime.decode(args.value(1, row)).utcMicros(), offset)
        .encode(DataType.TIMETZ);
  }
}
