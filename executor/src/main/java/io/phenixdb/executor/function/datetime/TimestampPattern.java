package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates and times in PostgreSQL's formats; separators match any separator. Confined to one
 * text.
 */
final class TimestampPattern {
  private static final List<String> ROMAN_MONTHS =
      List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");

  /** Years of fewer digits are those next to this one. */
  private static final int NEAR_YEAR = 2020;

  private static final int MAX_YEAR_DIGITS = 9;

  private final String text;
  private final String format;
  private int at;

  /** The numbers that were read, by their fields; those of one meaning share a name. */
  private final Map<String, Integer> numbers = new HashMap<>();

  /** Whether a separator ends the current field, so that a year may have any number of digits. */
  private boolean delimited;

  private boolean twelveHours;
  private boolean afternoon;
  private boolean beforeChrist;
  private int zoneSign = 1;

  private TimestampPattern(String text, String format) {
    this.text = text;
    this.format = format;
  }

  /** A local time, with its offset from UTC if the text has one. */
  record Moment(LocalDateTime local, @Nullable ZoneOffset offset) {}

  /** The moment that a text names; 22007 when it does not fit the format, 22008 for no moment. */
  static Moment parse(String text, String format) {
    return new TimestampPattern(text, format).parse();
  }

  private Moment parse() {
    List<TimestampFormat.Part> parts = TimestampFormat.of(format).parts();
    // Fields after the end of the text keep their defaults.
    for (int i = 0; i < parts.size() && (i == 0 || at < text.length()); i++) {
      switch (parts.get(i)) {
        case TimestampFormat.Field field -> {
          skipBlanks();
          delimited =
              !field.padded()
                  || !field.suffix().isEmpty()
                  || (i + 1 < parts.size() && isSeparator(parts.get(i + 1)));
          read(field);
          at = Math.min(text.length(), at + field.suffix().length());
        }
        case TimestampFormat.Literal literal when literal.quoted() ->
            at = Math.min(text.length(), at + literal.text().length());
        case TimestampFormat.Literal literal -> skipSeparator(literal.text().charAt(0));
      }
    }
    try {
      return new Moment(
          date().atTime(time()).plusNanos((number("MS", 0) * 1_000L + number("US", 0)) * 1_000L),
          offset());
    } catch (DateTimeException e) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "'" + text + "' is no moment: " + e.getMessage(), e);
    }
  }

  private static boolean isSeparator(TimestampFormat.Part part) {
    return part instanceof TimestampFormat.Literal literal
        && !literal.text().isEmpty()
        && !Character.isDigit(literal.text().charAt(0));
  }

  private void set(String field, int value) {
    if (numbers.put(field, value) instanceof Integer earlier && earlier != value) {
      throw new DatabaseException(
          SqlState.INVALID_DATETIME_FORMAT,
          "'%s' has conflicting values for the field %s: %s and %s"
              .formatted(text, field, earlier, value));
    }
  }

  private int number(String field, int otherwise) {
    return numbers.getOrDefault(field, otherwise);
  }

  private LocalDate date() {
    if (numbers.containsKey("J")) {
      return LocalDate.MIN.with(JulianFields.JULIAN_DAY, number("J", 0));
    }
    if (numbers.containsKey("IYYY")) {
      LocalDate first =
          LocalDate.of(number("IYYY", 1), 1, 4)
              .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, 1)
              .with(java.time.DayOfWeek.MONDAY);
      return numbers.containsKey("IDDD")
          ? first.plusDays(number("IDDD", 1) - 1L)
          : first.plusWeeks(number("IW", 1) - 1L).plusDays(number("ID", 1) - 1L);
    }
    if (numbers.containsKey("YYYY")
        && !numbers.containsKey("DD")
        && !numbers.containsKey("DDD")
        && (numbers.containsKey("IW") || numbers.containsKey("IDDD"))) {
      throw new DatabaseException(
          SqlState.INVALID_DATETIME_FORMAT,
          "the format '" + format + "' mixes Gregorian and ISO week dates; use IYYY for the year");
    }
    int year = number("YYYY", numbers.containsKey("CC") ? number("CC", 1) * 100 - 99 : 0);
    // The year 0 is 1 BC, also in a text without a year.
    year = beforeChrist && year != 0 ? 1 - year : year;
    if (numbers.containsKey("DDD")) {
      return LocalDate.ofYearDay(year, number("DDD", 1));
    }
    if (numbers.containsKey("WW")) {
      return LocalDate.ofYearDay(year, number("WW", 1) * 7 - 6);
    }
    int day = number("DD", numbers.containsKey("W") ? number("W", 1) * 7 - 6 : 1);
    return LocalDate.of(year, number("MM", 1), day);
  }

  private LocalTime time() {

    if (numbers.containsKey("SSSS")) {
      return LocalTime.ofSecondOfDay(number("SSSS", 0));
    }
    int hour = number("HH", number("HH24", twelveHours ? 12 : 0));
    if (twelveHours && (hour < 1 || hour > 12)) {
      throw new DateTimeException("hour " + hour + " of a clock of twelve hours");
    }
    int ofDay = twelveHours ? hour % 12 + (afternoon ? 12 : 0) : hour;
    if (numbers.containsKey("HH")) {
      set("HH24", ofDay); // A format may have both clocks, if they agree.
    }
    return LocalTime.of(ofDay, number("MI", 0), number("SS", 0));
  }

  private @Nullable ZoneOffset offset() {
    return numbers.containsKey("TZH") || numbers.containsKey("TZM")
        ? ZoneOffset.ofHoursMinutes(zoneSign * number("TZH", 0), zoneSign * number("TZM", 0))
        : null;
  }

  private void skipBlanks() {
    while (at < text.length() && text.charAt(at) == ' ') {
      at++;
    }
  }

  /** A letter in the format stands for any character, a separator for any separator. */
  private void skipSeparator(char wanted) {
    if (!Character.isLetterOrDigit(wanted)
        && at > 0
        && Character.isLetterOrDigit(text.charAt(at - 1))) {
      // Blanks after a field do not count as its separator.
      skipBlanks();
    }
    if (at < text.length()
        && (Character.isLetterOrDigit(wanted) || !Character.isLetterOrDigit(text.charAt(at)))) {
      at++;
    }
  }

  private void read(TimestampFormat.Field field) {
    String name = field.name();
    switch (name) {
      case "YYYY" -> {
        boolean negative = at == 0 && text.startsWith("-");
        at += negative ? 1 : 0;
        beforeChrist ^= negative;
        set("YYYY", digits(delimited ? MAX_YEAR_DIGITS : 4, name));
      }
      case "Y,YYY" -> {
        int thousands = digits(1, name);
        skipSeparator(',');
        set("YYYY", thousands * 1000 + digits(3, name));
      }
      case "YYY", "YY", "Y" -> set("YYYY", near(digits(name.length(), name)));
      case "IYYY" -> set("IYYY", digits(4, name));
      case "IYY", "IY", "I" -> set("IYYY", near(digits(name.length(), name)));
      case "MON", "MONTH" -> set("MM", monthName(name.equals("MON")));
      case "RM" -> {
        int month = ROMAN_MONTHS.indexOf(word().toUpperCase(Locale.ROOT)) + 1;
        if (month == 0) {
          throw misfit("a month in Roman digits");
        }
        set("MM", month);
      }
      case "DAY", "DY" -> word();
      case "DDD", "IDDD" -> set(name, digits(3, name));
      case "J" -> set(name, digits(7, name));
      case "D", "ID", "W", "Q" -> set(name, digits(1, name));
      case "MM", "DD", "WW", "IW", "CC", "MI", "SS" -> set(name, digits(2, name));
      case "HH24" -> set(name, digits(2, name));
      case "HH", "HH12" -> {
        set("HH", digits(2, name));
        twelveHours = true;
      }
      case "SSSS", "SSSSS" -> set("SSSS", digits(5, name));
      case "MS" -> set(name, fraction(3));
      case "US" -> set("US", fraction(6));
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
        int width = name.charAt(2) - '0';
        int unit = (int) Math.pow(10, 6 - width);
        set("US", (fraction(6) + unit / 2) / unit * unit);
      }
      case "AM", "PM", "A.M.", "P.M." -> {
        afternoon = oneOf("AM", "PM") == 1;
        twelveHours = true;
      }
      case "AD", "BC", "A.D.", "B.C." -> beforeChrist ^= oneOf("AD", "BC") == 1;
      case "TZH" -> {
        char sign = at < text.length() ? text.charAt(at) : ' ';
        // A separator of the format may have taken the sign.
        boolean taken = sign != '+' && at > 0 && text.charAt(at - 1) == '-';
        zoneSign = sign == '-' || taken ? -1 : 1;
        at += sign == '-' || sign == '+' ? 1 : 0;
        set(name, digits(2, name));
      }
      case "TZM" -> set(name, digits(2, name));
      default ->
          throw Errors.notSupported(
              "the field " + field.written() + " is for TO_CHAR alone; use TZH and TZM for zones");
    }
  }

  private int digits(int width, String field) {
    int start = at;
    while (at < text.length() && at < start + width && Character.isDigit(text.charAt(at))) {
      at++;
    }
    if (at == start) {
      throw misfit("digits of " + field);
    }
    return Integer.parseInt(text.substring(start, at));
  }

  private static int near(int year) {
    int unit = year < 100 ? 100 : 1000;
    int candidate = NEAR_YEAR / unit * unit + year;
    return year >= 1000 ? year : candidate >= NEAR_YEAR + unit / 2 ? candidate - unit : candidate;
  }

  /** Digits behind the point, as if there were {@code width} of them. */
  private int fraction(int width) {
    int start = at;
    int value = digits(width, "the fraction");
    for (int i = at - start; i < width; i++) {
      value *= 10;
    }
    return value;
  }

  private String word() {
    int start = at;
    while (at < text.length() && Character.isLetter(text.charAt(at))) {
      at++;
    }
    return text.substring(start, at);
  }

  /** Which of the words, perhaps with points in it, comes next. */
  private int oneOf(String... words) {
    int start = at;
    while (at < text.length() && (Character.isLetter(text.charAt(at)) || text.charAt(at) == '.')) {
      at++;
    }
    String found = text.substring(start, at).replace(".", "").toUpperCase(Locale.ROOT);
    int index = Arrays.asList(words).indexOf(found);
    if (index < 0) {
      throw misfit(String.join(" or ", words));
    }
    return index;
  }

  private int monthName(boolean shortened) {
    String name = word();
    for (Month candidate : Month.values()) {
      TextStyle style = shortened ? TextStyle.SHORT : TextStyle.FULL;
      if (candidate.getDisplayName(style, Locale.ENGLISH).equalsIgnoreCase(name)) {
        return candidate.getValue();
      }
    }
    throw misfit("the name of a month");
  }

  private DatabaseException misfit(String wanted) {
    return new DatabaseException(
        SqlState.INVALID_DATETIME_FORMAT,
        "'"
            + text
            + "' does not fit the format '"
            + format
            + "': "
            + wanted
            + " expected at character "
            + (at + 1));
  }
}
