package io.phenixdb.parser.datetime;

import static io.phenixdb.parser.datetime.DatetimeSyntaxException.format;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_DAY;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_HOUR;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_MINUTE;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_SECOND;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an interval in one of three forms. An instance is confined to one text.
 *
 * <ul>
 *   <li>PostgreSQL: {@code @ 1 year 2 mons -3 days 04:05:06 ago}. Each field has its own sign.
 *   <li>SQL: {@code 1-2} and {@code -3 04:05:06}. A single, leading minus applies to all fields.
 *   <li>ISO 8601: {@code P1Y2M3DT4H5M6S}, {@code P0001-02-03T04:05:06}, {@code P00010203T040506}.
 * </ul>
 *
 * <p>The fraction of a month becomes days, 30 to the month, and the fraction of a day becomes time.
 */
final class IntervalParser {
  private static final int DAYS_PER_MONTH = 30;
  private static final String NUMBER = "[+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+)";

  private static final Pattern YEAR_MONTH = Pattern.compile("([+-]?)(\\d+)-(\\d++)(?![:.])");
  private static final Pattern CLOCK =
      Pattern.compile("([+-]?)(\\d+):(\\d+)(?::(\\d+))?(\\.\\d*)?");
  private static final Pattern QUANTITY = Pattern.compile("(" + NUMBER + ")\\s*([a-z]*)");
  private static final Pattern SPACE_AFTER_SIGN = Pattern.compile("(?<=[+-])\\s+");
  private static final Pattern SQL_NEGATIVE = Pattern.compile("-\\s*\\d[\\d.]*(?:-\\d+)?[^+-]*");
  private static final Pattern ISO_QUANTITY =
      Pattern.compile("(" + NUMBER + "(?:e[+-]?\\d{1,2})?)([a-z])");
  private static final Pattern ISO_COMPACT_DATE = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)");
  private static final Pattern ISO_COMPACT_TIME =
      Pattern.compile("(\\d\\d)(\\d\\d)(\\d\\d(?:\\.\\d+)?)");
  private static final Pattern ISO_DATE = isoFields('-');
  private static final Pattern ISO_TIME = isoFields(':');

  private final IntervalField first;
  private final IntervalField last;
  private long months;
  private long days;
  private long micros;

  IntervalParser(IntervalField first, IntervalField last) {
    this.first = first;
    this.last = last;
  }

  private static Pattern isoFields(char separator) {
    String field = "(" + NUMBER + ")";
    String next = separator + field;
    return Pattern.compile(field + "(?:" + next + "(?:" + next + ")?)?");
  }

  /** Raises ArithmeticException for a field that is out of range. */
  IntervalText parse(String written, boolean standardSign) {
    if (written.length() > DatetimeParser.MAX_CHARACTERS) {
      throw format(
          "it is longer than the limit of " + DatetimeParser.MAX_CHARACTERS + " characters");
    }
    String text = written.strip().toLowerCase(Locale.ROOT);
    int sign = 1;
    if (text.startsWith("p")) {
      readIso(text.substring(1));
    } else {
      sign = text.endsWith("ago") ? -1 : 1;
      int end = text.length() - (sign < 0 ? "ago".length() : 0);
      String fields = text.substring(0, end).replace('@', ' ').strip();
      if (standardSign && SQL_NEGATIVE.matcher(fields).matches()) {
        sign = -sign;
        fields = fields.substring(1).strip();
      }
      readFields(fields);
    }
    return new IntervalText(
        Math.toIntExact(Math.multiplyExact(months, sign)),
        Math.multiplyExact(days, sign),
        Math.multiplyExact(micros, sign));
  }

  private static DatetimeSyntaxException malformed() {
    return format("write it as '1 day 2 hours', '3 months' or '04:05:06'");
  }

  private void readFields(String text) {
    String rest = SPACE_AFTER_SIGN.matcher(text).replaceAll("");
    boolean hasClock = false;
    do {
      Matcher field = YEAR_MONTH.matcher(rest);
      if (field.lookingAt()) {
        if (rest.startsWith("-", field.end())) {
          throw format("it is a date; subtract two dates to get an interval");
        }
        add(new BigDecimal(field.group(1) + field.group(2)), "year");
        add(new BigDecimal(field.group(1) + field.group(3)), "month");
      } else if (field.usePattern(CLOCK).lookingAt()) {
        if (hasClock) {
          throw malformed();
        }
        hasClock = true;
        readClock(field);
      } else if (field.usePattern(QUANTITY).lookingAt()) {
        String unit = field.group(2);
        if (hasClock && unit.isEmpty() && last == IntervalField.SECOND) {
          throw malformed(); // The clock has given the seconds, as in 23:30+02.
        }
        add(
            new BigDecimal(field.group(1)),
            unit.isEmpty() ? unit(rest.substring(field.end())) : unit);
      } else {
        throw malformed();
      }
      rest = rest.substring(field.end()).stripLeading();
      rest = rest.startsWith(",") ? rest.substring(1).stripLeading() : rest;
    } while (!rest.isEmpty());
  }

  /** The unit of a number that has none: days before hours, and the qualifier's at the end. */
  private String unit(String following) {
    if (following.isEmpty()) {
      return last.name().toLowerCase(Locale.ROOT);
    }
    Matcher next = QUANTITY.matcher(following);
    boolean hours =
        CLOCK.matcher(following).lookingAt()
            || (next.lookingAt()
                && (next.group(2).startsWith("h")
                    || (next.group(2).isEmpty() && last == IntervalField.HOUR)));
    if (!hours) {
      throw malformed();
    }
    return "day";
  }

  private void readClock(Matcher clock) {
    String sign = clock.group(1);
    String fraction = clock.group(5) == null ? "" : clock.group(5);
    boolean minuteToSecond = first == IntervalField.MINUTE && last == IntervalField.SECOND;
    if (clock.group(4) == null && (minuteToSecond || !fraction.isEmpty())) {
      add(new BigDecimal(sign + clock.group(2)), "minute");
      add(new BigDecimal(sign + clock.group(3) + fraction), "second");
      return;
    }
    add(new BigDecimal(sign + clock.group(2)), "hour");
    add(new BigDecimal(sign + clock.group(3)), "minute");
    if (clock.group(4) != null) {
      add(new BigDecimal(sign + clock.group(4) + fraction), "second");
    }
  }

  private void readIso(String text) {
    int time = text.indexOf('t');
    String date = time < 0 ? text : text.substring(0, time);
    String clock = time < 0 ? "" : text.substring(time + 1);
    if (date.isEmpty() && clock.isEmpty()) {
      throw malformed();
    }
    if (!readPositions(ISO_COMPACT_DATE.matcher(date), ISO_DATE, List.of("y", "mon", "d"))) {
      readDesignators(date, "ymwd", "mon");
    }
    if (!readPositions(ISO_COMPACT_TIME.matcher(clock), ISO_TIME, List.of("h", "min", "s"))) {
      readDesignators(clock, "hms", "min");
    }
  }

  /** Reads ISO 8601's alternative format, in which the position of a number gives its unit. */
  private boolean readPositions(Matcher compact, Pattern extended, List<String> units) {
    if (!compact.matches() && !compact.usePattern(extended).matches()) {
      return false;
    }
    for (int i = 0; i < units.size() && compact.group(i + 1) != null; i++) {
      add(new BigDecimal(compact.group(i + 1)), units.get(i));
    }
    return true;
  }

  private void readDesignators(String text, String designators, String unitOfM) {
    Matcher quantity = ISO_QUANTITY.matcher(text);
    for (int at = 0; at < text.length(); at = quantity.end()) {
      if (!quantity.region(at, text.length()).lookingAt()
          || !designators.contains(quantity.group(2))) {
        throw malformed();
      }
      String unit = quantity.group(2);
      add(new BigDecimal(quantity.group(1)), unit.equals("m") ? unitOfM : unit);
    }
  }

  private void add(BigDecimal amount, String unit) {
    switch (unit) {
      case "mil", "mils", "millennium", "millenniums", "millennia" -> addMonths(amount, 12_000);
      case "c", "cent", "century", "centuries" -> addMonths(amount, 1_200);
      case "dec", "decs", "decade", "decades" -> addMonths(amount, 120);
      case "y", "yr", "yrs", "year", "years" -> addMonths(amount, 12);
      case "qtr", "quarter", "quarters" -> addMonths(amount, 3);
      case "mon", "mons", "month", "months" -> {
        addMonths(amount.setScale(0, RoundingMode.DOWN), 1);
        addDays(amount.remainder(BigDecimal.ONE), DAYS_PER_MONTH);
      }
      case "w", "week", "weeks" -> addDays(amount, 7);
      case "d", "day", "days" -> addDays(amount, 1);
      case "h", "hr", "hrs", "hour", "hours" -> addMicros(amount, MICROS_PER_HOUR);
      case "m", "min", "mins", "minute", "minutes" -> addMicros(amount, MICROS_PER_MINUTE);
      case "s", "sec", "secs", "second", "seconds" -> addMicros(amount, MICROS_PER_SECOND);
      case "ms", "msec", "msecs", "msecond", "mseconds", "millisecond", "milliseconds" ->
          addMicros(amount, 1_000);
      case "us", "usec", "usecs", "usecond", "useconds", "microsecond", "microseconds" ->
          addMicros(amount, 1);
      default -> throw malformed();
    }
  }

  private void addMonths(BigDecimal amount, long factor) {
    months = Math.addExact(months, rounded(amount, factor));
  }

  private void addDays(BigDecimal amount, long factor) {
    BigDecimal exact = amount.multiply(BigDecimal.valueOf(factor));
    days = Math.addExact(days, exact.toBigInteger().longValueExact());
    addMicros(exact.remainder(BigDecimal.ONE), MICROS_PER_DAY);
  }

  private void addMicros(BigDecimal amount, long factor) {
    micros = Math.addExact(micros, rounded(amount, factor));
  }

  private static long rounded(BigDecimal amount, long factor) {
    BigDecimal exact = amount.multiply(BigDecimal.valueOf(factor));
    return exact.setScale(0, RoundingMode.HALF_UP).longValueExact();
  }
}
