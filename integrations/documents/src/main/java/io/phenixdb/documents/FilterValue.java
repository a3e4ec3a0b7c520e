package io.phenixdb.documents;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A value of a filter as the metadata would hold it. Only the classes that {@link #of} lists are
 * converted, because the text of any other object would select the wrong documents.
 */
record FilterValue(Kind kind, String text) {
  /** How values are compared. */
  enum Kind {
    TEXT("string"),
    NUMBER("number"),
    /** ISO 8601 dates and timestamps, whatever their offsets and fractions. */
    DATETIME("datetime");

    private final String method;

    Kind(String method) {
      this.method = method;
    }

    /** A JSON path that converts the items of another to this kind. */
    String converted(String path) {
      return path + "." + method + "()";
    }
  }

  private static final Set<Class<?>> NUMBERS =
      Set.of(
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class,
          Float.class,
          Double.class,
          BigDecimal.class);

  /**
   * Converts a value.
   *
   * @throws IllegalArgumentException for any other class, and for a number that JSON lacks
   */
  static FilterValue of(@Nullable Object value) {
    if (value instanceof CharSequence
        || value instanceof Character
        || value instanceof Boolean
        || value instanceof UUID) {
      return new FilterValue(Kind.TEXT, value.toString());
    } else if (value instanceof Enum<?> constant) {
      return new FilterValue(Kind.TEXT, constant.name());
    } else if (value != null && NUMBERS.contains(value.getClass())) {
      // By its digits, as the metadata has it: the float 0.1 is not the double 0.1.
      return new FilterValue(Kind.NUMBER, new BigDecimal(value.toString()).toString());
    }
    return new FilterValue(Kind.DATETIME, datetime(value));
  }

  @SuppressWarnings("JavaUtilDate") // Spring AI passes dates as this class.
  private static String datetime(@Nullable Object value) {
    if (value instanceof java.sql.Date day) {
      return day.toLocalDate().toString();
    } else if (value instanceof Date date) {
      return Instant.ofEpochMilli(date.getTime()).toString();
    } else if (value instanceof Calendar calendar) {
      return calendar.toInstant().toString();
    } else if (value instanceof Instant
        || value instanceof OffsetDateTime
        || value instanceof ZonedDateTime) {
      return Instant.from((TemporalAccessor) value).toString();
    } else if (value instanceof LocalDate day) {
      return day.toString();
    } else if (value instanceof LocalDateTime time) {
      return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
    }
    throw new IllegalArgumentException(
        "a filter compares with a string, a number, a Boolean, a UUID, an enum or a date, not with "
            + (value == null ? "null" : value.getClass().getName()));
  }

  /** The value as a parameter of SQL. */
  Object parameter() {
    return kind == Kind.NUMBER ? new BigDecimal(text) : text;
  }

  String json() {
    return kind == Kind.NUMBER ? text : quoted(text);
  }

  /** A string of JSON, which is one of a JSON path too. */
  static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (char c : text.toCharArray()) {
      json.append(
          c < ' ' || c == '"' || c == '\\'
              ? String.format(Locale.ROOT, "\\u%04x", (int) c)
              : String.valueOf(c));
    }
    return json.append('"').toString();
  }
}
