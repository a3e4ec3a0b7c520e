package io.phenixdb.jdbc.value;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * Conversions between java.time and java.sql's date and time classes, whose instants depend on a
 * time zone: that of the calendar, or the JVM's. Conversions keep the era, year, month and day,
 * although java.sql uses the Julian calendar before 1582 and the database does not.
 */
public final class SqlTimes {
  /** The instants that stand for infinity and -infinity, as in PostgreSQL's driver. */
  private static final long INFINITY_MILLIS = 9_223_372_036_825_200_000L;

  private static final long NEGATIVE_INFINITY_MILLIS = -9_223_372_036_832_400_000L;

  /** From 1583-01-01 on, java.sql and java.time count days alike. */
  private static final long GREGORIAN_MILLIS = LocalDate.of(1583, 1, 1).toEpochDay() * 86_400_000L;

  private static final int NANOS_PER_MILLI = 1_000_000;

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
  static Timestamp toTimestamp(OffsetDateTime moment, @Nullable Calendar calendar) {
    if (isInfinite(moment.toLocalDate())) {
      return new Timestamp(infiniteMillis(moment.getYear()));
    }
    Timestamp same = Timestamp.from(moment.toInstant());
    return same.getTime() >= GREGORIAN_MILLIS
        ? same
        : toTimestamp(LocalDateTime.ofInstant(moment.toInstant(), ZoneOffset.UTC), inUtc(calendar));
  }

  /** The timestamp with a time zone of an instant, in UTC. */
  public static OffsetDateTime toOffsetDateTime(Timestamp timestamp, @Nullable Calendar calendar) {
    if (isInfinite(timestamp.getTime())) {
      return timestamp.getTime() > 0 ? OffsetDateTime.MAX : OffsetDateTime.MIN;
    }
    return timestamp.getTime() >= GREGORIAN_MILLIS
        ? timestamp.toInstant().atOffset(ZoneOffset.UTC)
        : toLocalDateTime(timestamp, inUtc(calendar)).atOffset(ZoneOffset.UTC);
  }

  /** Midnight of the day in the calendar's zone. */
  public static Date toDate(LocalDate date, @Nullable Calendar calendar) {
    return new Date(toTimestamp(date.atStartOfDay(), calendar).getTime());
  }

  /** The time of day on 1970-01-01 in the calendar's zone, in milliseconds. */
  public static Time toTime(LocalTime time, @Nullable Calendar calendar) {
    return new Time(toTimestamp(time.atDate(LocalDate.EPOCH), calendar).getTime());
  }

  /** The instant at which the calendar's zone shows this date and time. */
  public static Timestamp toTimestamp(LocalDateTime dateTime, @Nullable Calendar calendar) {
    if (isInfinite(dateTime.toLocalDate())) {
      return new Timestamp(infiniteMillis(dateTime.getYear()));
    }
    if (calendar == null && dateTime.getYear() > 0) {
      return Timestamp.valueOf(dateTime);
    }
    Calendar fields = gregorian(calendar);
    fields.set(Calendar.ERA, dateTime.get(ChronoField.ERA));
    fields.set(
        dateTime.get(ChronoField.YEAR_OF_ERA),
        dateTime.getMonthValue() - 1,
        dateTime.getDayOfMonth(),
        dateTime.getHour(),
        dateTime.getMinute(),
        dateTime.getSecond());
    Timestamp timestamp = new Timestamp(fields.getTimeInMillis());
    timestamp.setNanos(dateTime.getNano());
    return timestamp;
  }

  /** The day that the calendar's zone shows at the date's instant. */
  public static LocalDate toLocalDate(Date date, @Nullable Calendar calendar) {
    return toLocalDateTime(date, calendar).toLocalDate();
  }

  /** The time of day that the calendar's zone shows, milliseconds kept. */
  public static LocalTime toLocalTime(Time time, @Nullable Calendar calendar) {
    return toLocalDateTime(time, calendar).toLocalTime();
  }

  /** The date and time that the calendar's zone shows at the timestamp's instant. */
  public static LocalDateTime toLocalDateTime(Timestamp timestamp, @Nullable Calendar calendar) {
    return toLocalDateTime((java.util.Date) timestamp, calendar);
  }

  /**
   * The same for any date or time of java.sql.
   *
   * @throws java.time.DateTimeException for a 29 February that only the Julian calendar has
   */
  public static LocalDateTime toLocalDateTime(java.util.Date moment, @Nullable Calendar calendar) {
    long millis = moment.getTime();
    if (isInfinite(millis)) {
      return millis > 0 ? LocalDateTime.MAX : LocalDateTime.MIN;
    }
    int nanos =
        moment instanceof Timestamp exact
            ? exact.getNanos()
            : Math.floorMod(millis, 1000) * NANOS_PER_MILLI;
    if (millis >= GREGORIAN_MILLIS) {
      return LocalDateTime.ofEpochSecond(
          Math.floorDiv(millis, 1000), nanos, offset(millis, calendar));
    }
    Calendar fields = gregorian(calendar);
    fields.setTimeInMillis(millis);
    int year = fields.get(Calendar.YEAR);
    return LocalDateTime.of(
        fields.get(Calendar.ERA) == GregorianCalendar.AD ? year : 1 - year,
        fields.get(Calendar.MONTH) + 1,
        fields.get(Calendar.DAY_OF_MONTH),
        fields.get(Calendar.HOUR_OF_DAY),
        fields.get(Calendar.MINUTE),
        fields.get(Calendar.SECOND),
        nanos);
  }

  /** The offset of the calendar's zone at an instant. */
  public static ZoneOffset offset(long millis, @Nullable Calendar calendar) {
    TimeZone zone = calendar == null ? TimeZone.getDefault() : calendar.getTimeZone();
    return ZoneOffset.ofTotalSeconds(zone.getOffset(millis) / 1000);
  }

  /** An empty calendar with the zone of another, and with its change from Julian dates. */
  private static Calendar gregorian(@Nullable Calendar calendar) {
    Calendar fields =
        calendar != null && calendar.getClass() == GregorianCalendar.class
            ? (Calendar) calendar.clone()
            : new GregorianCalendar(
                calendar == null ? TimeZone.getDefault() : calendar.getTimeZone(), Locale.ROOT);
    fields.clear();
    fields.setLenient(true);
    return fields;
  }

  private static Calendar inUtc(@Nullable Calendar calendar) {
    Calendar utc = gregorian(calendar);
    utc.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
    return utc;
  }
}
