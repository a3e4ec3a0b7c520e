package io.phenixdb.jdbc.value;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Conversions between java.time and java.sql's date and time classes, whose instants depend on a
 * time zone: that of the calendar, or the JVM's.
 */
public final class SqlTimes {
  /** The instants that stand for infinity and -infinity, as in PostgreSQL's driver. */
  private static final long INFINITY_MILLIS = 9_223_372_036_825_200_000L;

  private static final long NEGATIVE_INFINITY_MILLIS = -9_223_372_036_832_400_000L;

  private SqlTimes() {}

  static boolean isInfinite(LocalDate date) {
    return date.equals(LocalDate.MAX) || date.equals(LocalDate.MIN);
  }

  private static boolean isInfinite(long millis) {
    return millis >= INFINITY_MILLIS || millis <= NEGATIVE_INFINITY_MILLIS;
  }

  private static long infiniteMillis(int year) {
    return year > 0 ? INFINITY_MILLIS : NEGATIVE_INFINITY_MILLIS;
  }

  /** The instant of a timestamp with a time zone. */
  static Timestamp toTimestamp(OffsetDateTime moment) {
    return isInfinite(moment.toLocalDate())
        ? new Timestamp(infiniteMillis(moment.getYear()))
        : Timestamp.from(moment.toInstant());
  }

  /** Midnight of the day in the calendar's zone. */
  public static Date toDate(LocalDate date, @Nullable Calendar calendar) {
    if (isInfinite(date)) {
      return new Date(infiniteMillis(date.getYear()));
    }
    ZoneId zone = foreignZone(calendar);
    return zone == null
        ? Date.valueOf(date)
        : new Date(date.atStartOfDay(zone).toInstant().toEpochMilli());
  }

  /** The time of day on 1970-01-01 in the calendar's zone, in milliseconds. */
  public static Time toTime(LocalTime time, @Nullable Calendar calendar) {
    ZoneId zone = foreignZone(calendar);
    ZoneId effective = zone == null ? ZoneId.systemDefault() : zone;
    return new Time(time.atDate(LocalDate.EPOCH).atZone(effective).toInstant().toEpochMilli());
  }

  /** The instant at which the calendar's zone shows this date and time. */
  public static Timestamp toTimestamp(LocalDateTime dateTime, @Nullable Calendar calendar) {
    if (isInfinite(dateTime.toLocalDate())) {
      return new Timestamp(infiniteMillis(dateTime.getYear()));
    }
    ZoneId zone = foreignZone(calendar);
    return zone == null
        ? Timestamp.valueOf(dateTime)
        : Timestamp.from(dateTime.atZone(zone).toInstant());
  }

  /** The day that the calendar's zone shows at the date's instant. */
  public static LocalDate toLocalDate(Date date, @Nullable Calendar calendar) {
    if (isInfinite(date.getTime())) {
      return date.getTime() > 0 ? LocalDate.MAX : LocalDate.MIN;
    }
    ZoneId zone = foreignZone(calendar);
    return zone == null
        ? date.toLocalDate()
        : Instant.ofEpochMilli(date.getTime()).atZone(zone).toLocalDate();
  }

  /** The time of day that the calendar's zone shows, milliseconds kept. */
  public static LocalTime toLocalTime(Time time, @Nullable Calendar calendar) {
    ZoneId zone = foreignZone(calendar);
    ZoneId effective = zone == null ? ZoneId.systemDefault() : zone;
    return Instant.ofEpochMilli(time.getTime()).atZone(effective).toLocalTime();
  }

  /** The date and time that the calendar's zone shows at the timestamp's instant. */
  public static LocalDateTime toLocalDateTime(Timestamp timestamp, @Nullable Calendar calendar) {
    if (isInfinite(timestamp.getTime())) {
      return timestamp.getTime() > 0 ? LocalDateTime.MAX : LocalDateTime.MIN;
    }
    ZoneId zone = foreignZone(calendar);
    return zone == null
        ? timestamp.toLocalDateTime()
        : LocalDateTime.ofInstant(timestamp.toInstant(), zone);
  }

  /** The calendar's zone, or null where java.sql's own conversion, in the JVM's zone, is right. */
  private static @Nullable ZoneId foreignZone(@Nullable Calendar calendar) {
    if (calendar == null) {
      return null;
    }
    ZoneId zone = calendar.getTimeZone().toZoneId();
    return Objects.equals(zone, ZoneId.systemDefault()) ? null : zone;
  }
}
