package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalQueries;
import java.util.Calendar;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value to the JDBC type that {@code setObject} names. A value without such a conversion
 * stays as it is, for the database to convert or refuse. Stateless.
 */
public final class TargetTypes {
  private static final DateTimeFormatter TIME_WITH_OFFSET =
      new DateTimeFormatterBuilder()
          .appendPattern("H:m:s")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .appendOffset("+HH:mm", "Z")
          .toFormatter(Locale.ROOT);

  private TargetTypes() {}

  /** The number of a type in {@link Types}. */
  public static int number(@Nullable SQLType type) {
    return type == null
        ? Types.OTHER
        : Objects.requireNonNullElse(type.getVendorTypeNumber(), Types.OTHER);
  }

  /** The same as {@link #convert}, with a decimal rounded to a scale. */
  public static @Nullable Object scaled(
      @Nullable Object value, int sqlType, int scale, @Nullable Calendar calendar)
      throws SQLException {
    Object converted = convert(value, sqlType, calendar);
    return (sqlType == Types.DECIMAL || sqlType == Types.NUMERIC)
            && converted instanceof BigDecimal number
        ? number.setScale(scale, RoundingMode.HALF_UP)
        : converted;
  }

  /**
   * The value in a class of the target type.
   *
   * @throws SQLException 22P02 for a string that is no number, 22008 for a day that does not exist
   */
  public static @Nullable Object convert(
      @Nullable Object value, int sqlType, @Nullable Calendar calendar) throws SQLException {
    if (value == null) {
      return null;
    }
    try {
      return switch (sqlType) {
        case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> integer(value, sqlType);
        case Types.DECIMAL, Types.NUMERIC -> decimal(value);
        case Types.REAL -> numeric(value) instanceof Number number ? number.floatValue() : value;
        case Types.FLOAT, Types.DOUBLE ->
            numeric(value) instanceof Number number ? number.doubleValue() : value;
        case Types.BOOLEAN, Types.BIT -> truth(value, sqlType);
        case Types.CHAR,
            Types.VARCHAR,
            Types.LONGVARCHAR,
            Types.NCHAR,
            Types.NVARCHAR,
            Types.LONGNVARCHAR ->
            text(value);
        case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
            value instanceof java.util.Date date
                ? ofDate(date, sqlType, calendar)
                : ofTemporal(value, sqlType);
        default -> value;
      };
    } catch (NumberFormatException e) {
      throw SqlErrors.of("22P02", "'" + value + "' is not a number", e);
    } catch (DateTimeException e) {
      throw SqlErrors.of("22008", value + " is not a date of the Gregorian calendar", e);
    }
  }

  /** A string or a Boolean as a number. */
  private static Object numeric(Object value) {
    if (value instanceof String text) {
      return text.endsWith("NaN") || text.endsWith("Infinity")
          ? Double.valueOf(text)
          : new BigDecimal(text.strip());
    }
    return value instanceof Boolean truth ? Integer.valueOf(truth ? 1 : 0) : value;
  }

  private static Object decimal(Object value) {
    return !(value instanceof BigDecimal)
            && numeric(value) instanceof Number number
            && Double.isFinite(number.doubleValue())
        ? new BigDecimal(number.toString())
        : value;
  }

  /**
   * The fraction is dropped, as in PostgreSQL's driver. A number that is too large gets a wider
   * type.
   */
  private static Object integer(Object value, int sqlType) {
    long whole;
    if (value instanceof Integer || value instanceof Long) {
      whole = ((Number) value).longValue();
    } else if (decimal(value) instanceof BigDecimal exact
        && exact.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0) {
      whole = exact.longValue();
    } else {
      return decimal(value);
    }
    if (sqlType == Types.BIGINT || whole != (int) whole) {
      return whole;
    }
    if (sqlType == Types.INTEGER || whole != (short) whole) {
      return (int) whole;
    }
    return (short) whole;
  }

  /** A string for BIT may be a bit string, so it stays. */
  private static Object truth(Object value, int sqlType) {
    if (value instanceof String text && sqlType == Types.BOOLEAN) {
      return switch (text.strip().toLowerCase(Locale.ROOT)) {
        case "1", "t", "true", "y", "yes", "on" -> true;
        case "0", "f", "false", "n", "no", "off" -> false;
        default -> text;
      };
    }
    return value instanceof Number number ? number.doubleValue() != 0 : value;
  }

  private static Object text(Object value) {
    if (value instanceof BigDecimal number) {
      return number.toPlainString();
    }
    return value instanceof Number
            || value instanceof Boolean
            || value instanceof UUID
            || value instanceof LocalDate
            || value instanceof Date
        ? value.toString()
        : value;
  }

  private static Object ofDate(java.util.Date date, int sqlType, @Nullable Calendar calendar) {
    Timestamp timestamp = date instanceof Timestamp given ? given : new Timestamp(date.getTime());
    return switch (sqlType) {
      case Types.DATE -> new Date(date.getTime());
      case Types.TIME -> SqlTimes.toLocalDateTime(timestamp, calendar).toLocalTime();
      case Types.TIMESTAMP -> timestamp;
      default -> SqlTimes.toOffsetDateTime(timestamp, calendar);
    };
  }

  private static Object ofTemporal(Object value, int sqlType) {
    Object read = value instanceof String text ? parsed(text) : value;
    if (value instanceof Calendar moment && (sqlType == Types.DATE || sqlType == Types.TIME)) {
      read = SqlTimes.toLocalDateTime(moment.getTime(), moment);
    }
    if (!(read instanceof Temporal fields)) {
      return value;
    }
    Object converted =
        switch (sqlType) {
          case Types.DATE -> fields.query(TemporalQueries.localDate());
          case Types.TIME -> fields.query(TemporalQueries.localTime());
          default -> read instanceof LocalDate day ? day.atStartOfDay() : read;
        };
    return converted == null ? value : converted;
  }

  /**
   * The instant of a time such as {@code 5:01:02-03} on 1970-01-01, as pgjdbc reads it; any other
   * text as it is.
   */
  public static Object timeWithOffset(String text) {
    try {
      return Timestamp.from(
          OffsetTime.parse(text, TIME_WITH_OFFSET).atDate(LocalDate.EPOCH).toInstant());
    } catch (DateTimeException other) {
      return text;
    }
  }

  /** Reads ISO dates and times without a zone; the database reads all other forms. */
  private static Object parsed(String text) {
    try {
      if (text.indexOf(':') < 0) {
        return LocalDate.parse(text);
      }
      return text.indexOf('-') < 0
          ? LocalTime.parse(text)
          : LocalDateTime.parse(text.replace(' ', 'T'));
    } catch (DateTimeException other) {
      return text;
    }
  }
}
