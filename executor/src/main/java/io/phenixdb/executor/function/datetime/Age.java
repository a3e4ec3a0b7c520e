package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * The time between two moments as calendars count it; borrowed days are of the earlier month.
 *
 * @param negative whether the later moment came first
 */
record Age(long months, long days, long micros, boolean negative) {
  /** What a month counts when intervals are compared. */
  static final long MICROS_PER_MONTH = 30 * DateTimes.MICROS_PER_DAY;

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

  /** The whole in microseconds, as it is compared. */
  long length() {
    long length = months * MICROS_PER_MONTH + days * DateTimes.MICROS_PER_DAY + micros;
    return negative ? -length : length;
  }

  /** In words: {@code 1 year 2 mons 3 days 04:05:06}. */
  String text() {
    StringBuilder text = new StringBuilder();
    append(text, months / 12, "year");
    append(text, months % 12, "mon");
    append(text, days, "day");
    if (micros != 0 || text.isEmpty()) {
      text.append(text.isEmpty() ? "" : " ")
          .append(micros == 0 || !negative ? "" : "-")
          .append(ValueText.standard(DataType.TIME, micros, ZoneOffset.UTC));
    }
    return text.toString();
  }

  private void append(StringBuilder text, long count, String unit) {
    if (count != 0) {
      text.append(text.isEmpty() ? "" : " ")
          .append(negative ? "-" : "")
          .append(count)
          .append(' ')
          .append(unit)
          .append(count == 1 && !negative ? "" : "s");
    }
  }

  /** What EXTRACT gives of it. */
  BigDecimal part(DatetimeField field) {
    BigDecimal value =
        switch (field) {
          case YEAR -> BigDecimal.valueOf(months / 12);
          case QUARTER -> BigDecimal.valueOf(months % 12 / 3 + 1);
          case MONTH -> BigDecimal.valueOf(months % 12);
          case DAY -> BigDecimal.valueOf(days);
          case HOUR -> BigDecimal.valueOf(micros / DateTimes.MICROS_PER_HOUR);
          case MINUTE -> BigDecimal.valueOf(micros / DateTimes.MICROS_PER_MINUTE % 60);
          case SECOND -> BigDecimal.valueOf(micros % DateTimes.MICROS_PER_MINUTE, 6);
          default -> throw Errors.invalidArgument("EXTRACT " + field + " from an age");
        };
    return negative ? value.negate() : value;
  }
}
