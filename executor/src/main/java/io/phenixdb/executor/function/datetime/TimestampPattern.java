package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.JulianFields;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates and times in PostgreSQL's formats; separators match any separator. Confined to one
 * text.
 */
final class TimestampPattern {
  private static final List<String> ROMAN_MONTHS =
      List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");

  private static final List<String> MONTHS = names(Month.values());
  private static final List<String> DAYS = names(DayOfWeek.values());

  /** The fields of the two calendars, which a format cannot mix. */
  private static final Set<String> ISO_FIELDS = TimestampFormat.fields("I.*");

  private static final Set<String> GREGORIAN_FIELDS =
      TimestampFormat.fields("Y.*|D+|W+|MM|MON.*|RM");

  private static final Set<String> WORD_FIELDS =
      TimestampFormat.fields("MON.*|DA?Y|RM|[ABP].*|TZH?|OF");
  private static final int MAX_DIGITS = 9;

  /** Years of fewer digits are those next to this one. */
  private static final int NEAR_YEAR = 2020;

  private static final int MAX_OFFSET_HOURS = 15;

  private final String text;
  private final TimestampFormat format;
  private int at;

  /** The numbers that were read, by their fields; those of one meaning share a name. */
  private final Map<String, Integer> numbers = new HashMap<>();

  /** Whether no number follows the current field at once, so that it has any number of digits. */
  private boolean delimited;

  /** Whether the format ends with the current field. */
  private boolean last;

  /** The characters skipped since the last field, less those that the format has there. */
  private int surplus;

  /** The digits of the latest number. */
  private int length;

  private boolean iso;
  private boolean gregorian;
  private boolean shortYear;
  private boolean twelveHours;
  private int zoneSign = 1;

  /** The precision to which FF1 to FF5 round the fraction. */
  private int unitMicros = 1;

  private TimestampPattern(String text, TimestampFormat format) {
    this.text = text;
    this.format = format;
  }

  private static List<String> names(Enum<?>[] constants) {
    return Arrays.stream(constants).map(Enum::name).toList();
  }

  /** A local time, with its offset from UTC if the text has one. */
  record Moment(LocalDateTime local, @Nullable ZoneOffset offset) {}

  /** The moment that a text names; 22007 when it does not fit the format, 22008 for no moment. */
  static Moment parse(String text, TimestampFormat format) {
    return new TimestampPattern(text, format).parse();
  }

  private Moment parse() {

    List<TimestampFormat.Part> parts = format.parts();
    // Fields after the end of the text keep their defaults.
    for (int i = 0; i < parts.size() && at < text.length(); i++) {
      if (!format.exact() && (i == 0 || parts.get(i) instanceof TimestampFormat.Field)) {
        surplus += skipBlanks();
      }
      switch (parts.get(i)) {
        case TimestampFormat.Field field -> {
          last = i + 1 == parts.size();
          delimited =
              !field.padded() || !field.suffix().isEmpty() || last || !isNumber(parts.get(i + 1));
          read(field);
          at = Math.min(text.length(), at + field.suffix().length());
          surplus = format.exact() ? 0 : skipBlanks();
        }
        case TimestampFormat.Literal literal -> {
          for (int c = 0; c < literal.text().length(); c++) {
            skip(!literal.quoted() && !format.exact() && isSeparator(literal.text().charAt(c)));
          }
        }
      }
    }
    if (iso && gregorian) {
      throw invalid("the format '" + format.text() + "' mixes Gregorian and ISO week dates");
    }
    try {
      LocalTime time = time();
      long micros = (time.getNano() / 1_000 + unitMicros / 2) / unitMicros * (long) unitMicros;
      return new Moment(date().atTime(time.withNano(0)).plusNanos(micros * 1_000), offset());
    } catch (DateTimeException e) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "'" + text + "' is no moment: " + e.getMessage(), e);
    }
  }

  private static boolean isNumber(TimestampFormat.Part part) {
    return switch (part) {
      case TimestampFormat.Field field -> !WORD_FIELDS.contains(field.name());
      case TimestampFormat.Literal(String text, _) ->
          !text.isEmpty() && Character.isDigit(text.charAt(0));
    };
  }

  private static boolean isSeparator(int c) {
    return c < 0x7F && !Character.isLetterOrDigit(c);
  }

  private void set(String field, int value) {
    if (numbers.put(field, value) instanceof Integer earlier && earlier != 0 && earlier != value) {
      throw invalid(
          "'%s' has conflicting values for the field %s: %s and %s"
              .formatted(text, field, earlier, value));
    }
  }

  /** A field that is zero counts as missing. */
  private int number(String field, int otherwise) {
    int value = numbers.getOrDefault(field, 0);
    return value == 0 ? otherwise : value;
  }

  /** The year 0 is 1 BC, also in a text without a year. */
  private int year() {
    int era = number("BC", 0) == 0 ? 1 : -1;
    int year = number("YYYY", 0);
    int century = number("CC", 0);
    if (century != 0 && (year == 0 || shortYear)) {
      int first = Math.abs(century) * 100 - 100;
      era *= Integer.signum(century);
      year = first + (year == 0 ? (era > 0 ? 1 : 100) : Math.floorMod(year - 1, 100) + 1);
    }
    return year * era < 0 ? year * era + 1 : year * era;
  }

  private LocalDate date() {
    int julian = number("J", 0);
    LocalDate date =
        julian == 0
            ? LocalDate.of(year(), 1, 1)
            : LocalDate.MIN.with(JulianFields.JULIAN_DAY, julian);
    LocalDate firstMonday = iso ? date.withDayOfYear(4).with(DayOfWeek.MONDAY) : date;
    int week = number("WW", 0);
    int dayOfYear = week == 0 || iso ? number("DDD", 0) : week * 7 - 6;
    if (iso && week != 0) {
      date = firstMonday.plusWeeks(week - 1L).plusDays(number("D", 1) - 1L);
    }
    int month = number("MM", date.getMonthValue());
    int day = number("W", 0) == 0 ? number("DD", date.getDayOfMonth()) : number("W", 0) * 7 - 6;
    if (dayOfYear != 0 && (month <= 1 || day <= 1)) {
      if (date.getYear() == 0 && number("BC", 0) == 0) {
        throw invalid("the format '" + format.text() + "' needs a year for the day of the year");
      }
      if (iso) {
        return firstMonday.plusDays(dayOfYear - 1L);
      }
      LocalDate counted = date.withDayOfYear(dayOfYear);
      month = month <= 1 ? counted.getMonthValue() : month;
      day = day <= 1 ? counted.getDayOfMonth() : day;
    }
    return LocalDate.of(date.getYear(), month, day);
  }

  private LocalTime time() {
    int seconds = number("SSSS", 0);
    int hour = number("HH", number("HH24", seconds / 3600));
    if (twelveHours) {
      if (hour < 1 || hour > 12) {
        throw invalid("'" + text + "' has the hour " + hour + " on a clock of twelve hours");
      }
      hour = hour % 12 + 12 * number("PM", 0);
    }
    if (numbers.containsKey("HH")) {
      set("HH24", hour); // A format may have both clocks, if they agree.
    }
    long micros = number("MS", 0) * 1_000L + number("US", 0);
    return LocalTime.of(hour, number("MI", seconds / 60 % 60), number("SS", seconds % 60))
        .with(ChronoField.MICRO_OF_SECOND, micros);
  }

  private @Nullable ZoneOffset offset() {
    int hours = number("TZH", 0);
    int minutes = number("TZM", 0);
    if (hours < 0 || hours > MAX_OFFSET_HOURS || minutes < 0 || minutes > 59) {
      throw new DatabaseException(
          SqlState.INVALID_TIME_ZONE_DISPLACEMENT, "the offset of '" + text + "' is out of range");
    }
    return numbers.containsKey("TZH") || numbers.containsKey("TZM")
        ? ZoneOffset.ofHoursMinutes(zoneSign * hours, zoneSign * minutes)
        : null;
  }

  private int skipBlanks() {
    int start = at;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at - start;
  }

  /**
   * A separator in the format stands for any separator, or for none. Another character stands for
   * any character, which may be a blank that was skipped already.
   */
  private void skip(boolean separator) {
    if (at < text.length() && (separator ? isSeparator(text.charAt(at)) : surplus <= 0)) {
      at++;
    } else {
      surplus--;
    }
  }

  private void read(TimestampFormat.Field field) {
    String name = field.name();
    iso |= ISO_FIELDS.contains(name);
    gregorian |= GREGORIAN_FIELDS.contains(name);
    switch (name) {
      case "YYYY", "IYYY", "YYY", "IYY", "YY", "IY", "Y", "I" -> {
        int year = integer(name.length(), name);
        shortYear = name.length() <= 2;
        set("YYYY", name.length() == 4 || length >= 4 ? year : near(year));
      }
      case "Y,YYY" -> {
        delimited = true;
        int thousands = integer(1, name);
        skip(true);
        delimited = false;
        set("YYYY", thousands * 1000 + integer(3, name));
      }
      case "MONTH" -> set("MM", oneOf(MONTHS, Integer.MAX_VALUE) + 1);
      case "MON" -> set("MM", oneOf(MONTHS, 3) + 1);
      case "RM" -> set("MM", oneOf(ROMAN_MONTHS, Integer.MAX_VALUE) + 1);
      case "DAY" -> set("D", oneOf(DAYS, Integer.MAX_VALUE) + 1);
      case "DY" -> set("D", oneOf(DAYS, 3) + 1);
      case "DDD", "IDDD" -> set("DDD", bounded(3, name));
      case "ID" -> set("D", bounded(1, name));
      case "D", "Q" -> integer(1, name);
      case "J" -> set(name, integer(7, name));
      case "W" -> set(name, bounded(1, name));
      case "WW", "IW" -> set("WW", bounded(2, name));
      case "CC" -> set(name, integer(2, name));
      case "MM", "DD", "MI", "SS", "HH24", "TZM" -> set(name, bounded(2, name));
      case "HH", "HH12" -> {
        set("HH", bounded(2, name));
        twelveHours = true;
      }
      case "SSSS", "SSSSS" -> set("SSSS", bounded(5, name));
      case "MS" -> set(name, fraction(3));
      case "US" -> set("US", fraction(6));
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
        unitMicros = (int) Math.pow(10, '6' - name.charAt(2));
        set("US", delimited ? fraction(6) : fraction(name.charAt(2) - '0') * unitMicros);
      }
      case "AM", "PM", "A.M.", "P.M." -> {
        set("PM", oneOf(List.of("AM", "PM", "A.M.", "P.M."), 4) % 2);
        twelveHours = true;
      }
      case "AD", "BC", "A.D.", "B.C." ->
          set("BC", oneOf(List.of("AD", "BC", "A.D.", "B.C."), 4) % 2);
      case "TZH", "OF" -> {
        // A minus is the sign unless the format has a separator for it.
        boolean signed = text.startsWith("+", at) || text.startsWith("-", at);
        zoneSign = text.startsWith("-", signed ? at++ : surplus > 0 ? at - 1 : at) ? -1 : 1;
        set("TZH", bounded(2, name));
        if (name.equals("OF") && text.startsWith(":", at)) {
          at++;
          set("TZM", bounded(2, name));
        }
      }
      default ->
          throw Errors.notSupported(
              "the field " + field.written() + " is for TO_CHAR alone; use OF, or TZH and TZM");
    }
  }

  /** A number with an optional sign, of {@code width} characters unless the field is delimited. */
  private int integer(int width, String field) {
    skipBlanks();
    int start = at;
    int end = delimited ? text.length() : Math.min(text.length(), at + width);
    int firstDigit = at < end && (text.charAt(at) == '-' || text.charAt(at) == '+') ? at + 1 : at;
    int next = firstDigit;
    while (next < end && text.charAt(next) >= '0' && text.charAt(next) <= '9') {
      next++;
    }
    if (next == firstDigit || (!delimited && next < at + width)) {
      throw misfit((delimited ? "" : width + " ") + "digits of " + field);
    }
    at = next;
    length = at - start;
    if (length > MAX_DIGITS) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, field + " of '" + text + "' is out of range");
    }
    return Integer.parseInt(text, start, at, 10);
  }

  /**
   * A field that never needs more than its width. At the end of the format, the rest is ignored.
   */
  private int bounded(int width, String field) {
    int digits = at;
    while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
      digits++;
    }
    delimited &=
        !last || digits - at <= width || text.startsWith("0".repeat(digits - at - width), at);
    return integer(width, field);
  }

  private static int near(int year) {
    int unit = year < 100 ? 100 : 1000;
    int candidate = NEAR_YEAR / unit * unit + year;
    return candidate >= NEAR_YEAR + unit / 2 ? candidate - unit : candidate;
  }

  /** Digits behind the point, as if there were {@code width} of them. */
  private int fraction(int width) {
    int value = bounded(width, "the fraction");
    return value * (int) Math.pow(10, Math.max(0, width - length));
  }

  /** Which of the words comes next, each cut to a length; the longest if several do. */
  private int oneOf(List<String> words, int maxLength) {
    int found = -1;
    int foundLength = 0;
    for (int i = 0; i < words.size(); i++) {
      int wordLength = Math.min(maxLength, words.get(i).length());
      if (wordLength > foundLength && text.regionMatches(true, at, words.get(i), 0, wordLength)) {
        found = i;
        foundLength = wordLength;
      }
    }
    if (found < 0) {
      throw misfit("a word such as " + words.getFirst());
    }
    at += foundLength;
    return found;
  }

  private static DatabaseException invalid(String message) {
    return new DatabaseException(SqlState.INVALID_DATETIME_FORMAT, message);
  }

  private DatabaseException misfit(String wanted) {
    return invalid(
        "'%s' does not fit the format '%s': %s expected at character %s"
            .formatted(text, format.text(), wanted, at + 1));
  }
}
