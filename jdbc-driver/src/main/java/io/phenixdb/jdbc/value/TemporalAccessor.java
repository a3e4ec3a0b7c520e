package io.phenixdb.jdbc.value;

import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * DATE, TIME, TIMESTAMP and TIMESTAMP WITH TIME ZONE. The text of the last is in the session's
 * zone, and its java.time values are in UTC. Text of a year before Christ has {@code BC} at its
 * end. Infinite values are the MAX and MIN of the java.time classes, as in PostgreSQL's driver.
 */
final class TemporalAccessor extends ColumnAccessor {
  private static final long MICROS_A_SECOND = 1_000_000L;
  private static final long MICROS_A_DAY = 86_400 * MICROS_A_SECOND;

  /** The numbers that the database sends for infinity; their negatives are -infinity. */
  static final long INFINITE_DATE = Integer.MAX_VALUE;

  static final long INFINITE_TIMESTAMP = 9_223_000_000_000_000_000L;

  private static final DateTimeFormatter DATE =
      new DateTimeFormatterBuilder()
          .appendValue(ChronoField.YEAR_OF_ERA, 4, 10, SignStyle.NORMAL)
          .appendPattern("-MM-dd")
          .toFormatter(Locale.ROOT);
  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  TemporalAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  /** A dot and up to six digits without trailing zeros, or nothing for 0 microseconds. */
  static String fraction(int micros) {
    if (micros == 0) {
      return "";
    }
    String digits = String.format(Locale.ROOT, "%06d", micros);
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    return "." + digits.substring(0, end);
  }

  @Override
  Object readObject() throws SQLException {
    Calendar calendar = null;
    return switch (type.kind()) {
      case DATE -> SqlTimes.toDate(readDate(), calendar);
      case TIME -> SqlTimes.toTime(readTime(), calendar);
      case TIMESTAMP -> SqlTimes.toTimestamp(readDateTime(), calendar);
      default -> readTimestamp(calendar);
    };
  }

  @Override
  Timestamp readTimestamp(@Nullable Calendar calendar) throws SQLException {
    long micros = source.longValue();
    if (!isInstant() || micros < 0 || infinity() != 0) {
      return super.readTimestamp(calendar);
    }
    Timestamp moment = new Timestamp(micros / 1000);
    moment.setNanos((int) (micros % MICROS_A_SECOND) * 1000);
    return moment;
  }

  /** As in PostgreSQL's driver, a date has the time midnight, and 24:00:00 is the next midnight. */
  @Override
  Time readSqlTime(@Nullable Calendar calendar) throws SQLException {
    if (type.kind() == ValueKind.DATE) {
      return SqlTimes.toTime(LocalTime.MIDNIGHT, calendar);
    }
    if (isInstant() && infinity() == 0 && type.style().pgjdbcClasses()) {
      // That driver keeps the offset, and replaces only the date.
      OffsetDateTime shown = inSessionZone();
      return new Time(shown.with(LocalDate.EPOCH).toInstant().toEpochMilli());
    }
    Time time = super.readSqlTime(calendar);
    return type.kind() == ValueKind.TIME && source.longValue() == MICROS_A_DAY
        ? new Time(time.getTime() + 1)
        : time;
  }

  private OffsetDateTime inSessionZone() {
    return OffsetDateTime.ofInstant(dateTime().toInstant(ZoneOffset.UTC), type.style().zone());
  }

  /** An offset has its minutes and seconds only if they are not zero. */
  private static String text(OffsetDateTime moment) {
    String offset = moment.getOffset().getId();
    return text(moment.toLocalDateTime())
        + (offset.equals("Z")
            ? "+00"
            : offset.endsWith(":00") ? offset.substring(0, offset.length() - 3) : offset)
        + era(moment.toLocalDate());
  }

  @Override
  String readText() throws SQLException {
    if (infinity() != 0) {
      return infinity() > 0 ? "infinity" : "-infinity";
    }
    return switch (type.kind()) {
      case DATE -> DATE.format(readDate()) + era(readDate());
      case TIME -> source.longValue() == MICROS_A_DAY ? "24:00:00" : text(readTime());
      case TIMESTAMP -> text(dateTime()) + era(dateTime().toLocalDate());
      default -> text(inSessionZone());
    };
  }

  /** 1 for infinity, -1 for -infinity and 0 for any other value. */
  private int infinity() {
    long value = source.longValue();
    long infinite = type.kind() == ValueKind.DATE ? INFINITE_DATE : INFINITE_TIMESTAMP;
    return Math.abs(value) == infinite ? Long.signum(value) : 0;
  }

  private static String era(LocalDate date) {
    return date.getYear() > 0 ? "" : " BC";
  }

  private static String text(LocalTime time) {
    return SECONDS.format(time) + fraction(time.getNano() / 1000);
  }

  private static String text(LocalDateTime dateTime) {
    return DATE.format(dateTime) + " " + text(dateTime.toLocalTime());
  }

  private LocalDateTime dateTime() {
    if (infinity() != 0) {
      return infinity() > 0 ? LocalDateTime.MAX : LocalDateTime.MIN;
    }
    if (type.kind() == ValueKind.DATE) {
      return LocalDate.ofEpochDay(source.longValue()).atStartOfDay();
    }
    long micros = source.longValue();
    return LocalDateTime.ofEpochSecond(
        Math.floorDiv(micros, MICROS_A_SECOND),
        (int) Math.floorMod(micros, MICROS_A_SECOND) * 1000,
        ZoneOffset.UTC);
  }

  @Override
  LocalDate readDate() throws SQLException {
    return switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> dateTime().toLocalDate();
      default -> super.readDate();
    };
  }

  @Override
  LocalTime readTime() throws SQLException {
    return switch (type.kind()) {
      case TIME ->
          source.longValue() == MICROS_A_DAY
              ? LocalTime.MAX
              : LocalTime.ofNanoOfDay(source.longValue() * 1000);
      case TIMESTAMP, TIMESTAMP_TZ -> dateTime().toLocalTime();
      default -> super.readTime();
    };
  }

  @Override
  LocalDateTime readDateTime() throws SQLException {
    return switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> dateTime();
      default -> super.readDateTime();
    };
  }

  @Override
  OffsetDateTime readOffsetDateTime() throws SQLException {
    if (infinity() != 0) {
      return infinity() > 0 ? OffsetDateTime.MAX : OffsetDateTime.MIN;
    }
    return switch (type.kind()) {
      case TIMESTAMP, TIMESTAMP_TZ -> dateTime().atOffset(ZoneOffset.UTC);
      default -> super.readOffsetDateTime();
    };
  }
}
