package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The format of dates or timestamps whose texts are ambiguous: an order of day, month and year, or
 * a pattern in the form of C ({@code %d/%m/%Y}) or of SQL ({@code DD/MM/YYYY}). Immutable.
 */
public final class TimestampStyle {
  /** {@code 31/01/2024}. */
  public static final TimestampStyle DAY_FIRST = new TimestampStyle(Order.DMY, null);

  /** {@code 01/31/2024}. */
  public static final TimestampStyle MONTH_FIRST = new TimestampStyle(Order.MDY, null);

  private static final Pattern THREE_NUMBERS =
      Pattern.compile("(\\d{1,4})([/.-])(\\d{1,2})\\2(\\d{1,4})(?!\\d)");

  /** Parts of a pattern, the longest first; what comes behind an hour is a minute. */
  private static final Pattern PART =
      Pattern.compile(
          "(?i)%-?[a-z%]|YYYY|YY|MONTH|MON|MMMM|MMM|MM|MI|DD|HH24|HH12|HH|SS|US|MS|F+|AM|PM|TZ|.",
          Pattern.DOTALL);

  /** Two-digit years fall in the hundred years that begin here, as in PostgreSQL. */
  private static final LocalDate FIRST_SHORT_YEAR = LocalDate.of(1970, 1, 1);

  private enum Order {
    DMY,
    MDY,
    YMD
  }

  private final @Nullable Order order;
  private final @Nullable DateTimeFormatter formatter;

  private TimestampStyle(@Nullable Order order, @Nullable DateTimeFormatter formatter) {
    this.order = order;
    this.formatter = formatter;
  }

  /** The style that an option names, or null when it was not given. */
  static @Nullable TimestampStyle of(FileOptions options, FileOption option) {
    String text = options.text(option);
    if (text == null || text.equalsIgnoreCase("auto") || text.equalsIgnoreCase("iso")) {
      return null;
    }
    for (Order order : Order.values()) {
      if (order.name().equalsIgnoreCase(text)) {
        return new TimestampStyle(order, null);
      }
    }
    return new TimestampStyle(null, formatter(text, option));
  }

  private static DateTimeFormatter formatter(String pattern, FileOption option) {
    DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
    Matcher part = PART.matcher(pattern);
    boolean inTime = false;
    boolean any = false;
    while (part.find()) {
      String code = code(part.group(), inTime);
      // Numbers side by side have all their digits.
      boolean alone = part.end() == pattern.length() || isLiteral(pattern.charAt(part.end()));
      inTime |= code.equals("H") || code.equals("I");
      any |= add(builder, code, alone);
    }
    if (!any) {
      throw FileOptions.bad(
          option, "'" + pattern + "' names no part of a date; write it as %d/%m/%Y");
    }
    return builder.toFormatter(Locale.ENGLISH);
  }

  private static boolean isLiteral(char character) {
    return !Character.isLetter(character) && character != '%';
  }

  /** The letter that C has for a part of a pattern; other characters stand for themselves. */
  private static String code(String part, boolean inTime) {
    if (part.charAt(0) == '%' && part.length() > 1) {
      return part.substring(part.length() - 1);
    }
    return switch (part.toUpperCase(Locale.ROOT)) {
      case "YYYY" -> "Y";
      case "YY" -> "y";
      case "MONTH", "MMMM" -> "B";
      case "MON", "MMM" -> "b";
      case "MM" -> inTime ? "M" : "m";
      case "MI" -> "M";
      case "DD" -> "d";
      case "HH24" -> "H";
      case "HH" -> part.equals("hh") ? "I" : "H";
      case "HH12" -> "I";
      case "SS" -> "S";
      case "MS", "US" -> "f";
      case "AM", "PM" -> "p";
      case "TZ" -> "z";
      default -> part.matches("[Ff]+") ? "f" : "'" + part;
    };
  }

  /** Adds a part to a formatter; false for a literal. */
  private static boolean add(DateTimeFormatterBuilder builder, String code, boolean alone) {
    switch (code) {
      case "Y" -> builder.appendValue(ChronoField.YEAR, 4);
      case "y" -> builder.appendValueReduced(ChronoField.YEAR, 2, 2, FIRST_SHORT_YEAR);
      case "m" -> number(builder, ChronoField.MONTH_OF_YEAR, alone);
      case "d", "e" -> number(builder, ChronoField.DAY_OF_MONTH, alone);
      case "j" -> builder.appendValue(ChronoField.DAY_OF_YEAR, 3);
      case "b", "h" -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.SHORT);
      case "B" -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.FULL);
      case "a" -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.SHORT);
      case "A" -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.FULL);
      case "H" -> number(builder, ChronoField.HOUR_OF_DAY, alone);
      case "I" -> number(builder, ChronoField.CLOCK_HOUR_OF_AMPM, alone);
      case "M" -> number(builder, ChronoField.MINUTE_OF_HOUR, alone);
      case "S" -> number(builder, ChronoField.SECOND_OF_MINUTE, alone);
      case "f" -> builder.appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, false);
      case "p" -> builder.appendText(ChronoField.AMPM_OF_DAY);
      case "z" -> builder.appendPattern("[XXX][XX][X]");
      case "F" -> builder.appendPattern("uuuu-M-d");
      case "T" -> builder.appendPattern("H:mm:ss");
      default -> {
        builder.appendLiteral(code.startsWith("'") ? code.substring(1) : code);
        return false;
      }
    }
    return true;
  }

  private static void number(DateTimeFormatterBuilder builder, ChronoField field, boolean alone) {
    if (alone) {
      builder.appendValue(field, 1, 2, SignStyle.NOT_NEGATIVE);
    } else {
      builder.appendValue(field, 2);
    }
  }

  /**
   * A text with its date in ISO's form.
   *
   * @throws DatabaseException 22007 when it is written in another way
   */
  public String iso(String text) {
    return order == null ? formatted(text.strip()) : ordered(text.strip(), order);
  }

  private String formatted(String text) {
    try {
      TemporalAccessor moment = java.util.Objects.requireNonNull(formatter).parse(text);
      LocalDate date = moment.query(TemporalQueries.localDate());
      LocalTime time = moment.query(TemporalQueries.localTime());
      ZoneOffset offset = moment.query(TemporalQueries.offset());
      return (date == null ? "" : date.toString())
          + (date == null || time == null ? "" : " ")
          + (time == null ? "" : time.truncatedTo(ChronoUnit.NANOS).toString())
          + (offset == null ? "" : offset.getId());
    } catch (DateTimeException e) {
      throw other(text, e);
    }
  }

  private static String ordered(String text, Order order) {
    Matcher numbers = THREE_NUMBERS.matcher(text);
    if (!numbers.lookingAt()) {
      return text; // 2024-01-31 10:00 and 31 January 2024 say themselves what is what
    }
    String first = numbers.group(1);
    String last = numbers.group(4);
    if (first.length() > 2 || order == Order.YMD) {
      return year(first) + "-" + numbers.group(3) + "-" + last + text.substring(numbers.end());
    }
    String day = order == Order.DMY ? first : numbers.group(3);
    String month = order == Order.DMY ? numbers.group(3) : first;
    if (Integer.parseInt(month) > 12) {
      throw other(text, null);
    }
    return year(last) + "-" + month + "-" + day + text.substring(numbers.end());
  }

  private static String year(String digits) {
    return digits.length() > 2
        ? digits
        : (Integer.parseInt(digits) >= FIRST_SHORT_YEAR.getYear() % 100 ? "19" : "20")
            + (digits.length() == 1 ? "0" + digits : digits);
  }

  private static DatabaseException other(String text, @Nullable Throwable cause) {
    return new DatabaseException(
        SqlState.INVALID_DATETIME_FORMAT,
        "'" + text + "' is not written as the option " + FileOption.DATE_FORMAT.text() + " says",
        cause);
  }
}
