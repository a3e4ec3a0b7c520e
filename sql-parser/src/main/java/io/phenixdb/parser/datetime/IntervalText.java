package io.phenixdb.parser.datetime;

import io.phenixdb.parser.datetime.DatetimeSyntaxException.Problem;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The three fields of an interval as a text gives them. Each has its own sign.
 *
 * @param months the years and months
 * @param days the weeks and days, which are not always 24 hours long
 * @param micros the hours and all smaller units
 */
public record IntervalText(int months, long days, long micros) {
  static final long MICROS_PER_SECOND = 1_000_000;
  static final long MICROS_PER_MINUTE = 60 * MICROS_PER_SECOND;
  static final long MICROS_PER_HOUR = 60 * MICROS_PER_MINUTE;
  static final long MICROS_PER_DAY = 24 * MICROS_PER_HOUR;

  /**
   * Parses an interval in PostgreSQL's, SQL's or ISO 8601's form. A last number without a unit
   * counts seconds.
   *
   * @throws DatetimeSyntaxException when the text is none
   */
  public static IntervalText parse(String text) {
    return parse(text, IntervalField.DAY, IntervalField.SECOND);
  }

  /**
   * Parses an interval that has the qualifier {@code first TO last}, which gives numbers without a
   * unit their meaning.
   *
   * @throws DatetimeSyntaxException when the text is none
   */
  public static IntervalText parse(String text, IntervalField first, IntervalField last) {
    return parse(text, first, last, true);
  }

  /**
   * The same with a choice for {@code -3 04:05:06}.
   *
   * @param standardSign whether a single, leading minus applies to all fields or to the first
   */
  public static IntervalText parse(
      String text, IntervalField first, IntervalField last, boolean standardSign) {
    try {
      return new IntervalParser(first, last).parse(text, standardSign);
    } catch (ArithmeticException e) {
      throw outOfRange();
    }
  }

  private static DatetimeSyntaxException outOfRange() {
    return new DatetimeSyntaxException(Problem.INTERVAL_RANGE, "it is out of range");
  }

  /** Whether the three fields follow from {@link #dayTimeMicros}. */
  public boolean isDayTime() {
    return months == 0 && Math.abs(micros) < MICROS_PER_DAY && Long.signum(days) * micros >= 0;
  }

  /**
   * The days and the time together, with 24 hours to a day. The result can be negated.
   *
   * @throws DatetimeSyntaxException when it does not fit
   */
  public long dayTimeMicros() {
    try {
      long sum = Math.addExact(Math.multiplyExact(days, MICROS_PER_DAY), micros);
      return Long.signum(sum) * Math.absExact(sum);
    } catch (ArithmeticException e) {
      throw outOfRange();
    }
  }

  /** The interval with the opposite sign. */
  public IntervalText negated() {
    if (months == Integer.MIN_VALUE || days == Long.MIN_VALUE || micros == Long.MIN_VALUE) {
      throw outOfRange();
    }
    return new IntervalText(-months, -days, -micros);
  }

  /** The interval without the fields below one. */
  public IntervalText truncatedTo(IntervalField last) {
    return switch (last) {
      case YEAR -> new IntervalText(months - months % 12, 0, 0);
      case MONTH -> new IntervalText(months, 0, 0);
      case DAY -> new IntervalText(months, days, 0);
      case HOUR -> new IntervalText(months, days, micros - micros % MICROS_PER_HOUR);
      case MINUTE -> new IntervalText(months, days, micros - micros % MICROS_PER_MINUTE);
      case SECOND -> this;
    };
  }

  /** The interval with its seconds rounded to 0 to 6 fractional digits. */
  public IntervalText roundedTo(int digits) {
    BigDecimal fraction = BigDecimal.valueOf(micros % MICROS_PER_SECOND, 6);
    long rounded = fraction.setScale(digits, RoundingMode.HALF_UP).movePointRight(6).longValue();
    try {
      return new IntervalText(
          months, days, Math.addExact(micros - micros % MICROS_PER_SECOND, rounded));
    } catch (ArithmeticException e) {
      throw outOfRange();
    }
  }
}
