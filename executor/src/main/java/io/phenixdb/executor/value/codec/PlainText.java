package io.phenixdb.executor.value.codec;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Values from text in the form in which programs write them, without objects on the way: {@code
 * -12}, {@code 3.50}, {@code 2026-01-31}. Whatever else a type takes, errors included, is {@link
 * #OTHER} here and read elsewhere. Stateless.
 */
final class PlainText {
  /** Text of another form; no value of at most {@value #MOST_DIGITS} digits. */
  static final long OTHER = Long.MIN_VALUE;

  private static final int MOST_DIGITS = 18;
  private static final int FIRST_YEAR = 1000;
  private static final int DATE_LENGTH = "2026-01-31".length();
  private static final int CLOCK_LENGTH = "10:30:00".length();

  private PlainText() {}

  /** A whole number. */
  static long integer(CharSequence text) {
    return decimal(text, 0);
  }

  /**
   * A number times 10 to the power of a scale.
   *
   * @param scale not less than the digits behind the point
   */
  static long decimal(CharSequence text, int scale) {
    int length = text.length();
    int start = length > 0 && text.charAt(0) == '-' ? 1 : 0;
    int point = -1;
    long value = 0;
    for (int i = start; i < length; i++) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        value = value * 10 + (c - '0');
      } else if (c == '.' && point < 0 && i > start && i < length - 1) {
        point = i;
      } else {
        return OTHER;
      }
    }
    int fraction = point < 0 ? 0 : length - 1 - point;
    int digits = length - start - (point < 0 ? 0 : 1);
    if (digits == 0 || fraction > scale || digits + scale - fraction > MOST_DIGITS) {
      return OTHER;
    }
    for (int i = fraction; i < scale; i++) {
      value *= 10;
    }
    return start == 0 ? value : -value;
  }

  /** The day of a date of ten characters, counted from 1970. */
  static long day(CharSequence text) {
    return text.length() == DATE_LENGTH ? leadingDay(text) : OTHER;
  }

  /**
   * The microseconds of {@code 2026-01-31 10:30:00.5}, which Z, +02 or +02:00 may follow.
   *
   * @param zone of a text without an offset; null for a type that ignores zones
   */
  static long timestamp(CharSequence text, @Nullable ZoneId zone) {
    int length = text.length();
    int start = DATE_LENGTH + 1;
    if (length < start + CLOCK_LENGTH
        || (text.charAt(DATE_LENGTH) != ' ' && text.charAt(DATE_LENGTH) != 'T')) {
      return OTHER;
    }
    int end = start + CLOCK_LENGTH;
    while (end < length && (text.charAt(end) == '.' || digits(text, end, end + 1) >= 0)) {
      end++;
    }
    long day = leadingDay(text);
    long time = time(text, start, end);
    long offset = end == length ? 0 : offsetMicros(text, end);
    if (day == OTHER || time == OTHER || offset == OTHER) {
      return OTHER;
    }
    long local = day * DateTimes.MICROS_PER_DAY + time;
    return zone == null ? local : end == length ? DateTimes.toUtc(local, zone) : local - offset;
  }

  /** The microseconds of {@code 10:30:00} with up to six fractional digits. */
  static long time(CharSequence text, int from, int to) {
    int point = from + CLOCK_LENGTH;
    int fractionDigits = Math.max(0, to - point - 1);
    if (to < point
        || text.charAt(from + 2) != ':'
        || text.charAt(from + 5) != ':'
        || (to > point && (text.charAt(point) != '.' || fractionDigits > 6))) {
      return OTHER;
    }
    int hour = digits(text, from, from + 2);
    int minute = digits(text, from + 3, from + 5);
    int second = digits(text, from + 6, point);
    int fraction = digits(text, point + 1, to);
    if ((hour | minute | second | fraction) < 0 || hour > 23 || minute > 59 || second > 59) {
      return OTHER;
    }
    return ((hour * 60L + minute) * 60 + second) * DateTimes.MICROS_PER_SECOND
        + fraction * Decimals.power(6 - fractionDigits);
  }

  private static long offsetMicros(CharSequence text, int from) {
    int length = text.length() - from;
    char sign = text.charAt(from);
    if (length == 1 && sign == 'Z') {
      return 0;
    }
    boolean withMinutes = length == 6 && text.charAt(from + 3) == ':';
    if ((sign != '+' && sign != '-') || (length != 3 && !withMinutes)) {
      return OTHER;
    }
    int hours = digits(text, from + 1, from + 3);
    int minutes = withMinutes ? digits(text, from + 4, from + 6) : 0;
    if ((hours | minutes) < 0 || hours > 15 || minutes > 59) {
      return OTHER;
    }
    return (sign == '-' ? -1 : 1) * (hours * 60L + minutes) * DateTimes.MICROS_PER_MINUTE;
  }

  private static long leadingDay(CharSequence text) {
    if (text.charAt(4) != '-' || text.charAt(7) != '-') {
      return OTHER;
    }
    int year = digits(text, 0, 4);
    int month = digits(text, 5, 7);
    int day = digits(text, 8, 10);
    boolean plain = year >= FIRST_YEAR && month >= 1 && month <= 12 && day >= 1;
    return plain && (day <= 28 || day <= YearMonth.of(year, month).lengthOfMonth())
        ? LocalDate.of(year, month, day).toEpochDay()
        : OTHER;
  }

  private static int digits(CharSequence text, int from, int to) {
    int value = 0;
    for (int i = from; i < to; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      value = value * 10 + digit;
    }
    return value;
  }
}
