package io.phenixdb.parser.expression;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An interval in words, as PostgreSQL reads it: {@code 1 year 2 months}, {@code 3 days 04:05:06.7},
 * {@code 90 minutes ago}, {@code 1-2} (years and months), or ISO 8601's {@code P1DT2H}.
 *
 * @param months the years and months together
 * @param micros the weeks, days and everything below in microseconds; a day has 24 hours
 * @param inDays whether days or weeks are named, which are not always 24 hours long
 */
public record IntervalText(long months, long micros, boolean inDays) {
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;

  private static final int MAX_CHARACTERS = 1_000;
  private static final Pattern PART =
      Pattern.compile(
          "\\s*(?:([+-]?\\d+)-(\\d+)(?![\\d:])" // years-months
              + "|([+-]?)(\\d+):(\\d+)(?::(\\d+(?:\\.\\d*)?))?" // hours:minutes[:seconds]
              + "|([+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+))\\s*([a-zA-Z]+)?)\\s*,?");

  private static final Pattern CLOCK = Pattern.compile("\\s*[+-]?\\d+:");

  /** Reads a text; null when it is no interval or too long a one. */
  public static @Nullable IntervalText parse(String text) {
    String trimmed = text.strip().toLowerCase(Locale.ROOT);
    try {
      if (trimmed.length() > MAX_CHARACTERS) {
        return null;
      }
      if (trimmed.startsWith("p")) {
        return iso(trimmed);
      }
      boolean backwards = trimmed.endsWith("ago");
      String parts = backwards ? trimmed.substring(0, trimmed.length() - 3) : trimmed;
      IntervalText sum = words(parts);
      return sum == null || !backwards
          ? sum
          : new IntervalText(
              Math.negateExact(sum.months), Math.negateExact(sum.micros), sum.inDays);
    } catch (ArithmeticException | NumberFormatException e) {
      return null;
    }
  }

  private static @Nullable IntervalText words(String text) {
    Matcher part = PART.matcher(text);
    long months = 0;
    long micros = 0;
    boolean inDays = false;
    int at = 0;
    while (part.find(at) && part.start() == at && part.end() > at) {
      at = part.end();
      if (part.group(1) != null) {
        long years = Long.parseLong(part.group(1));
        long more = Long.parseLong(part.group(2));
        boolean negative = part.group(1).startsWith("-");
        months = Math.addExact(months, years * 12 + (negative ? -more : more));
      } else if (part.group(4) != null) {
        long clock =
            Math.addExact(
                Math.multiplyExact(Long.parseLong(part.group(4)), 3_600 * MICROS_PER_SECOND),
                Math.addExact(
                    Math.multiplyExact(Long.parseLong(part.group(5)), 60 * MICROS_PER_SECOND),
                    part.group(6) == null ? 0 : scaled(part.group(6), MICROS_PER_SECOND)));
        micros = Math.addExact(micros, "-".equals(part.group(3)) ? -clock : clock);
      } else {
        // A number without a unit counts days before a time of day, else seconds.
        boolean beforeClock = CLOCK.matcher(text).region(at, text.length()).lookingAt();
        String unit = part.group(8) != null ? part.group(8) : beforeClock ? "day" : "second";
        long inMonths = monthsOf(unit);
        long inMicros = inMonths == 0 ? microsOf(unit) : 0;
        inDays |= inMicros >= MICROS_PER_DAY;
        if (inMonths == 0 && inMicros == 0) {
          return null;
        }
        if (inMonths == 1) {
          // The fraction of a month counts days, 30 to the month.
          BigDecimal amount = new BigDecimal(part.group(7));
          BigDecimal fraction = amount.remainder(BigDecimal.ONE);
          months = Math.addExact(months, amount.toBigInteger().longValueExact());
          micros = Math.addExact(micros, scaled(fraction.toPlainString(), 30 * MICROS_PER_DAY));
          inDays |= fraction.signum() != 0;
        } else {
          months = Math.addExact(months, inMonths == 0 ? 0 : scaled(part.group(7), inMonths));
        }
        micros = Math.addExact(micros, inMicros == 0 ? 0 : scaled(part.group(7), inMicros));
      }
    }
    return at == 0 || at < text.stripTrailing().length()
        ? null
        : new IntervalText(months, micros, inDays);
  }

  /** {@code P1Y2M3W4DT5H6M7.8S}. */
  private static @Nullable IntervalText iso(String text) {
    int time = text.indexOf('t');
    String date = text.substring(1, time < 0 ? text.length() : time);
    String words = date.replaceAll("([a-z])", "$1 ").replace("m ", "mon ");
    String clock =
        time < 0 ? "" : text.substring(time + 1).replaceAll("([a-z])", "$1 ").replace("m ", "min ");
    return words.isBlank() && clock.isBlank() ? null : words(words + clock);
  }

  private static long scaled(String number, long unit) {
    return new BigDecimal(number)
        .multiply(BigDecimal.valueOf(unit))
        .setScale(0, java.math.RoundingMode.HALF_UP)
        .longValueExact();
  }

  private static long monthsOf(String unit) {
    return switch (unit) {
      case "mon", "mons", "month", "months" -> 1;
      case "quarter", "quarters" -> 3;
      case "y", "yr", "yrs", "year", "years" -> 12;
      case "dec", "decs", "decade", "decades" -> 120;
      case "c", "cent", "century", "centuries" -> 1_200;
      default -> 0;
    };
  }

  private static long microsOf(String unit) {
    return switch (unit) {
      case "us", "usec", "usecs", "microsecond", "microseconds" -> 1;
      case "ms", "msec", "msecs", "millisecond", "milliseconds" -> 1_000;
      case "s", "sec", "secs", "second", "seconds" -> MICROS_PER_SECOND;
      case "m", "min", "mins", "minute", "minutes" -> 60 * MICROS_PER_SECOND;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600 * MICROS_PER_SECOND;
      case "d", "day", "days" -> MICROS_PER_DAY;
      case "w", "week", "weeks" -> 7 * MICROS_PER_DAY;
      default -> 0;
    };
  }
}
