package io.phenixdb.jdbc.value;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a date or time in ISO format, as the database writes it. Missing parts are null.
 */
record DatetimeText(
    @Nullable LocalDate date, @Nullable LocalTime time, @Nullable ZoneOffset offset) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:([+-]?\\d{4,9})-(\\d\\d)-(\\d\\d))?[ Tt]?(?:(\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{0,9})?)?)([Zz]|[+-][\\d:]+)?)?( BC)?");

  /** Reads a text, or throws {@link DateTimeException}. */
  static DatetimeText parse(String text) {
    if (text.equals("infinity") || text.equals("-infinity")) {
      OffsetDateTime end = text.startsWith("-") ? OffsetDateTime.MIN : OffsetDateTime.MAX;
      return new DatetimeText(end.toLocalDate(), end.toLocalTime(), end.getOffset());
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || (parts.group(1) == null && parts.group(4) == null)) {
      throw new DateTimeException(text);
    }
    LocalDate date = null;
    if (parts.group(1) != null) {
      int year = Integer.parseInt(parts.group(1));
      date =
          LocalDate.of(
              parts.group(6) == null ? year : 1 - year,
              Integer.parseInt(parts.group(2)),
              Integer.parseInt(parts.group(3)));
    }
    String time = parts.group(4);
    return new DatetimeText(
        date,
        time == null ? null : time.equals("24:00:00") ? LocalTime.MAX : LocalTime.parse(time),
        parts.group(5) == null ? null : ZoneOffset.of(parts.group(5).toUpperCase(Locale.ROOT)));
  }

  /** The date and time, with 1970-01-01 and midnight for missing parts. */
  LocalDateTime dateTime() {
    return LocalDateTime.of(
        date == null ? LocalDate.EPOCH : date, time == null ? LocalTime.MIDNIGHT : time);
  }
}
