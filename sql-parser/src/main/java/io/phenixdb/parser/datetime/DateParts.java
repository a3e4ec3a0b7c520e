package io.phenixdb.parser.datetime;

import static io.phenixdb.parser.datetime.DatetimeSyntaxException.format;
import static io.phenixdb.parser.datetime.DatetimeSyntaxException.range;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * The numbers and the month name of a date in their written order. Decides which of them is the
 * year, the month and the day. Confined to one text.
 */
final class DateParts {
  private static final int MAX_DIGITS = 9;
  private static final int MAX_DAY = 31;
  private static final int MAX_MONTH = 12;

  /** A year of two digits is in the 1900s from this one on, and in the 2000s below it. */
  private static final int PIVOT_YEAR = 70;

  private record Part(int value, int digits) {
    /** A day or a month has at most two digits. */
    boolean isLong() {
      return digits > 2;
    }

    boolean mustBeYear() {
      return isLong() || value > MAX_DAY;
    }
  }

  private final List<Part> numbers = new ArrayList<>(3);
  private int namedMonth;
  private boolean beginsWithName;
  private boolean dotted;
  private boolean compact;
  private boolean beforeChrist;

  boolean isEmpty() {
    return numbers.isEmpty() && namedMonth == 0;
  }

  boolean isComplete() {
    return numbers.size() + (namedMonth == 0 ? 0 : 1) == 3 || isDayOfYear();
  }

  private boolean isDayOfYear() {
    return namedMonth == 0
        && numbers.size() == 2
        && numbers.get(0).isLong()
        && numbers.get(1).digits() == 3;
  }

  void addNumber(String digits) {
    if (isComplete()) {
      throw format("it has too many numbers");
    }
    if (digits.length() > MAX_DIGITS) {
      throw range("a number is too large");
    }
    numbers.add(new Part(Integer.parseInt(digits), digits.length()));
  }

  void addMonth(int month) {
    if (namedMonth != 0 || isComplete()) {
      throw format("it has two months");
    }
    beginsWithName = numbers.isEmpty();
    namedMonth = month;
  }

  /** Adds {@code YYYYMMDD} or {@code YYMMDD}. */
  void addCompact(String digits) {
    int month = digits.length() - 4;
    addNumber(digits.substring(0, month));
    addNumber(digits.substring(month, month + 2));
    addNumber(digits.substring(month + 2));
    compact = true;
  }

  /** Notes that points separate the parts, which by convention puts the day before the month. */
  void setDotted() {
    dotted = true;
  }

  void setBeforeChrist() {
    beforeChrist = true;
  }

  LocalDate date(DateOrder order) {
    if (!isComplete()) {
      throw format("it needs a year, a month and a day, as in 2026-01-31");
    }
    try {
      if (isDayOfYear()) {
        return LocalDate.ofYearDay(year(numbers.get(0)), numbers.get(1).value());
      }
      return namedMonth == 0 ? ofNumbers(order) : withMonthName(order);
    } catch (DateTimeException e) {
      throw range("there is no such day");
    }
  }

  private LocalDate withMonthName(DateOrder order) {
    Part first = numbers.get(0);
    Part second = numbers.get(1);
    if (first.isLong() || (order == DateOrder.YMD && first.mustBeYear())) {
      return LocalDate.of(year(first), namedMonth, second.value());
    }
    if (order == DateOrder.YMD && !second.mustBeYear() && !beginsWithName) {
      throw ambiguous();
    }
    return LocalDate.of(year(second), namedMonth, first.value());
  }

  private LocalDate ofNumbers(DateOrder order) {
    Part first = numbers.get(0);
    int second = numbers.get(1).value();
    Part third = numbers.get(2);
    DateOrder actual =
        compact || first.isLong() ? DateOrder.YMD : order == DateOrder.YMD ? onlyOrder() : order;
    // Those who write dots put the day first, so MDY would silently swap their fields.
    if (actual == DateOrder.MDY
        && dotted
        && first.value() != second
        && second <= MAX_MONTH
        && first.value() <= MAX_MONTH) {
      throw format(
          "dots suggest that the day comes first; write it as in 2026-01-31, or set DateStyle to DMY");
    }
    return switch (actual) {
      case YMD -> LocalDate.of(year(first), second, third.value());
      case DMY -> LocalDate.of(year(third), second, first.value());
      case MDY -> LocalDate.of(year(third), first.value(), second);
    };
  }

  /** The order of three numbers that have a single reading. */
  private DateOrder onlyOrder() {
    int first = numbers.get(0).value();
    int second = numbers.get(1).value();
    if (first > MAX_DAY) {
      return DateOrder.YMD;
    }
    if (numbers.get(2).mustBeYear()) {
      if ((dotted && second <= MAX_MONTH) || first > MAX_MONTH || first == second) {
        return DateOrder.DMY;
      }
      if (second > MAX_MONTH) {
        return DateOrder.MDY;
      }
    }
    throw ambiguous();
  }

  private static DatetimeSyntaxException ambiguous() {
    return format(
        "the order of its fields is ambiguous; write year, month and day as in 2026-01-31, or set"
            + " DateStyle to DMY or MDY");
  }

  /** The proleptic year, in which 1 BC is 0. */
  private int year(Part written) {
    int year = written.value();
    if (!beforeChrist && !written.isLong()) {
      return year + (year < PIVOT_YEAR ? 2000 : 1900);
    }
    if (year == 0) {
      throw range("there is no year 0");
    }
    return beforeChrist ? 1 - year : year;
  }
}
