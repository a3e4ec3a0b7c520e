package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.LocalDate;
import java.time.LocalDateTime;

/**
 * The time between two moments as calendars count it; borrowed days are of the earlier month.
 *
 * @param negative whether the later moment came first
 */
record Age(long months, long days, long micros, boolean negative) {

  /**
   * The age that the arguments of AGE ask for: of a moment today, or between two.
   *
   * @param first the position of the first of them
   */
  static Age of(Arguments args, int first, int row) {
    boolean both = args.count() > first + 1;
    LocalDateTime to =
        both
            ? local(args, first, row)
            : DateTimes.local(
                    DateTimes.toLocal(
                        DateTimes.micros(args.context().now()), args.context().zone()))
                .toLocalDate()
                .atStartOfDay();
    LocalDateTime from = local(args, both ? first + 1 : first, row);
    return to.isBefore(from) ? between(to, from, true) : between(from, to, false);
  }

  private static LocalDateTime local(Arguments args, int argument, int row) {
    long micros = DatetimeFunctions.finiteMicros(args, argument, row);
    boolean instant = args.type(argument).kind() == TypeKind.TIMESTAMP_TZ;
    return DateTimes.local(instant ? DateTimes.toLocal(micros, args.context().zone()) : micros);
  }

  /** The same as an interval. */
  Interval interval() {
    Interval length = Interval.of(months, days, micros);
    return negative ? length.negated() : length;
  }

  private static Age between(LocalDateTime early, LocalDateTime late, boolean negative) {
    long micros = (late.toLocalTime().toNanoOfDay() - early.toLocalTime().toNanoOfDay()) / 1_000;
    long days = late.getDayOfMonth() - early.getDayOfMonth();
    long months =
        (late.getYear() - early.getYear()) * 12L + late.getMonthValue() - early.getMonthValue();
    if (micros < 0) {
      micros += DateTimes.MICROS_PER_DAY;
      days--;
    }
    if (days < 0) {
      days += LocalDate.of(early.getYear(), early.getMonthValue(), 1).lengthOfMonth();
      months--;
    }
    return new Age(months, days, micros, negative);
  }
}
