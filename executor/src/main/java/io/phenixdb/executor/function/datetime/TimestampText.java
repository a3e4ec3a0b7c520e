package io.phenixdb.executor.function.datetime;

import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** TO_CHAR of dates, times and intervals with the formats of PostgreSQL. Stateless. */
public final class TimestampText {
  private static final long MICROS_PER_SECOND = 1_000_000;

  private static final String[] ROMAN_MONTHS = {
    "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII"
  };

  private static final List<String> MONTHS = names(Month.values());
  private static final List<String> DAYS = names(DayOfWeek.values());
  private static final DateTimeFormatter ZONE_NAME =
      DateTimeFormatter.ofPattern("zzz", Locale.ENGLISH);

  private TimestampText() {}

  private static List<String> names(Enum<?>[] constants) {
    return Arrays.stream(constants)
        .map(each -> each.name().charAt(0) + each.name().substring(1).toLowerCase(Locale.ROOT))
        .toList();
  }

  /**
   * A moment in a format.
   *
   * @param zone of the moment, or null when it has none
   */
  public static String of(LocalDateTime moment, @Nullable ZoneId zone, TimestampFormat format) {
    StringBuilder out = new StringBuilder();
    for (TimestampFormat.Part part : format.parts()) {
      switch (part) {
        case TimestampFormat.Literal literal -> out.append(literal.text());
        case TimestampFormat.Field field -> append(out, field, field(moment, zone, field));
      }
    }
    return out.toString();
  }

  /** An interval in a format of numbers alone; 22007 for names and parts of a calendar. */
  public static String ofInterval(Interval interval, TimestampFormat format) {
    StringBuilder out = new StringBuilder();
    for (TimestampFormat.Part part : format.parts()) {
      switch (part) {
        case TimestampFormat.Literal literal -> out.append(literal.text());
        case TimestampFormat.Field field -> append(out, field, intervalField(interval, field));
      }
    }
    return out.toString();
  }

  private static void append(StringBuilder out, TimestampFormat.Field field, String text) {
    out.append(text);
    if (!field.suffix().isEmpty()) {
      String suffix = ordinal(text);
      out.append(field.suffix().equals("TH") ? suffix.toUpperCase(Locale.ROOT) : suffix);
    }
  }

  /** The ending of an ordinal number: st, nd, rd or th. */
  public static String ordinal(String digits) {
    int length = digits.length();
    if (length > 1 && digits.charAt(length - 2) == '1') {
      return "th";
    }
    return switch (length == 0 ? ' ' : digits.charAt(length - 1)) {
      case '1' -> "st";
      case '2' -> "nd";
      case '3' -> "rd";
      default -> "th";
    };
  }

  private static String intervalField(Interval interval, TimestampFormat.Field field) {
    long months = interval.months();
    long micros = interval.micros();
    long seconds = micros / MICROS_PER_SECOND;
    int fraction = (int) (micros % MICROS_PER_SECOND);
    long hour = seconds / 3600;
    if (field.name().equals("RM")) {
      // Negative intervals count back from December.
      return months == 0
          ? ""
          : name(
              ROMAN_MONTHS[Math.floorMod(months > 0 ? months - 1 : months, ROMAN_MONTHS.length)],
              field,
              4);
    }
    long number =
        switch (field.name()) {
          case "YYYY" -> months / 12;
          case "MM" -> months % 12;
          case "DD" -> interval.days();
          case "HH24" -> hour;
          case "HH", "HH12" -> hour % 12 == 0 ? 12 : hour % 12;
          case "MI" -> seconds % 3600 / 60;
          case "SS" -> seconds % 60;
          case "SSSS", "SSSSS" -> seconds;
          case "MS" -> fraction / 1000;
          case "US" -> fraction;
          default ->
              throw new DatabaseException(
                  SqlState.INVALID_DATETIME_FORMAT,
                  field.written()
                      + " is no part of an interval: use YYYY, MM, DD, HH24, HH12, MI, SS, MS, US");
        };
    return digits(number, width(field.name()), field.padded());
  }

  private static int width(String field) {
    return switch (field) {
      case "YYYY", "IYYY" -> 4;
      case "YYY", "IYY", "DDD", "IDDD", "MS" -> 3;
      case "US" -> 6;
      case "Y", "I", "D", "ID", "W", "Q", "J", "SSSS", "SSSSS" -> 1;
      default -> 2;
    };
  }

  private static String field(LocalDateTime m, @Nullable ZoneId zone, TimestampFormat.Field field) {
    String written = field.written();
    return switch (field.name()) {
      case "Y,YYY" -> {
        int year = yearOfEra(m.getYear());
        yield year / 1000 + "," + digits(year % 1000, 3, true);
      }
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" ->
          digits(m.getNano() / 1000, 6, true).substring(0, field.name().charAt(2) - '0');
      case "AM", "PM" -> cased(m.getHour() < 12 ? "AM" : "PM", written);
      case "A.M.", "P.M." -> cased(m.getHour() < 12 ? "A.M." : "P.M.", written);
      case "AD", "BC" -> cased(m.getYear() > 0 ? "AD" : "BC", written);
      case "A.D.", "B.C." -> cased(m.getYear() > 0 ? "A.D." : "B.C.", written);
      case "MONTH" -> name(MONTHS.get(m.getMonth().ordinal()), field, 9);
      case "MON" -> cased(MONTHS.get(m.getMonth().ordinal()).substring(0, 3), written);
      case "RM" -> name(ROMAN_MONTHS[m.getMonthValue() - 1], field, 4);
      case "DAY" -> name(DAYS.get(m.getDayOfWeek().ordinal()), field, 9);
      case "DY" -> cased(DAYS.get(m.getDayOfWeek().ordinal()).substring(0, 3), written);
      case "TZ", "TZH", "TZM", "OF" -> zoneField(m, zone, field);
      default -> digits(number(m, field.name()), width(field.name()), field.padded());
    };
  }

  private static int yearOfEra(int year) {
    return year > 0 ? year : 1 - year;
  }

  private static int isoYear(LocalDateTime moment) {
    return yearOfEra(moment.get(IsoFields.WEEK_BASED_YEAR));
  }

  private static long number(LocalDateTime m, String field) {
    int year = yearOfEra(m.getYear());
    return switch (field) {
      case "YYYY" -> year;
      case "YYY" -> year % 1000;
      case "YY" -> year % 100;
      case "Y" -> year % 10;
      case "IYYY" -> isoYear(m);
      case "IYY" -> isoYear(m) % 1000;
      case "IY" -> isoYear(m) % 100;
      case "I" -> isoYear(m) % 10;
      case "CC" -> (year + 99) / 100 * (m.getYear() > 0 ? 1 : -1);
      case "Q" -> m.get(IsoFields.QUARTER_OF_YEAR);
      case "MM" -> m.getMonthValue();
      case "DD" -> m.getDayOfMonth();
      case "DDD" -> m.getDayOfYear();
      case "IDDD" ->
          (m.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR) - 1) * 7L + m.getDayOfWeek().getValue();
      case "ID" -> m.getDayOfWeek().getValue();
      case "D" -> m.getDayOfWeek().getValue() % 7 + 1;
      case "J" -> m.getLong(JulianFields.JULIAN_DAY);
      case "W" -> (m.getDayOfMonth() - 1) / 7 + 1;
      case "WW" -> (m.getDayOfYear() - 1) / 7 + 1;
      case "IW" -> m.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
      case "HH24" -> m.getHour();
      case "HH", "HH12" -> m.get(ChronoField.CLOCK_HOUR_OF_AMPM);
      case "MI" -> m.getMinute();
      case "SS" -> m.getSecond();
      case "SSSS", "SSSSS" -> m.toLocalTime().toSecondOfDay();
      case "MS" -> m.getNano() / 1_000_000;
      case "US" -> m.getNano() / 1_000;
      default -> throw new IllegalStateException("no field: " + field);
    };
  }

  private static String zoneField(
      LocalDateTime moment, @Nullable ZoneId zone, TimestampFormat.Field field) {
    if (field.name().equals("TZ")) {
      String name = zone == null ? "" : ZonedDateTime.of(moment, zone).format(ZONE_NAME);
      return cased(name.equals("Z") ? "UTC" : name, field.written());
    }
    int minutes =
        (zone == null ? ZoneOffset.UTC : zone.getRules().getOffset(moment)).getTotalSeconds() / 60;
    String hours = (minutes < 0 ? "-" : "+") + digits(Math.abs(minutes) / 60, 2, true);
    String rest = digits(Math.abs(minutes) % 60, 2, true);
    return switch (field.name()) {
      case "TZH" -> hours;
      case "TZM" -> rest;
      default -> rest.equals("00") ? hours : hours + ":" + rest;
    };
  }

  private static String digits(long value, int width, boolean padded) {
    String digits = Long.toString(Math.abs(value));
    if (value >= 0 && (!padded || digits.length() >= width)) {
      return digits;
    }
    String zeros = padded ? "0".repeat(Math.max(0, width - digits.length())) : "";
    return (value < 0 ? "-" : "") + zeros + digits;
  }

  private static String name(String name, TimestampFormat.Field field, int width) {
    String cased = cased(name, field.written());
    return field.padded() ? cased + " ".repeat(Math.max(0, width - cased.length())) : cased;
  }

  /** In capitals, small letters or with a capital first, as the field is written. */
  private static String cased(String text, String written) {
    if (written.equals(written.toUpperCase(Locale.ROOT))) {
      return text.toUpperCase(Locale.ROOT);
    }
    return written.equals(written.toLowerCase(Locale.ROOT)) ? text.toLowerCase(Locale.ROOT) : text;
  }
}
