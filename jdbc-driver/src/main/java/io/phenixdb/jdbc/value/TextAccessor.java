package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** CHAR and VARCHAR; other forms are parsed from the text. */
class TextAccessor extends ColumnAccessor {
  TextAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  private <T> T parse(String form, Function<String, T> parser) throws SQLException {
    String text = readText().strip();
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw SqlErrors.of("22018", "'" + text + "' is no " + form, e);
    }
  }

  @Override
  Object readObject() throws SQLException {
    return source.text();
  }

  @Override
  String readText() {
    return source.text();
  }

  @Override
  long readLong() throws SQLException {
    BigInteger value = readDecimal().toBigInteger();
    if (value.bitLength() > 63) {
      throw SqlErrors.of("22003", "value " + value + " is out of range for long");
    }
    return value.longValue();
  }

  @Override
  double readDouble() throws SQLException {
    return parse("number", Double::valueOf);
  }

  @Override
  BigDecimal readDecimal() throws SQLException {
    BigDecimal value = parse("number", BigDecimal::new);
    if (Math.abs((long) value.scale()) > 10_000) {
      throw SqlErrors.of("22003", "'" + source.text() + "' is out of range");
    }
    return value;
  }

  @Override
  boolean readBoolean() throws SQLException {
    return parse(
        "boolean",
        text ->
            switch (text.toLowerCase(Locale.ROOT)) {
              case "true", "t", "1", "yes", "y", "on" -> true;
              case "false", "f", "0", "no", "n", "off" -> false;
              default -> throw new IllegalArgumentException(text);
            });
  }

  /** PostgreSQL's driver reads a blank text as the byte 0, though as no other number. */
  @Override
  public byte getByte() throws SQLException {
    return isNull() || readText().isBlank() ? 0 : super.getByte();
  }

  final DatetimeText datetime() throws SQLException {
    return parse("date or time", DatetimeText::parse);
  }

  private <T> T required(@Nullable T part, String name) throws SQLException {
    if (part == null) {
      throw SqlErrors.conversion("'" + source.text() + "' has no " + name);
    }
    return part;
  }

  @Override
  boolean hasOffset() throws SQLException {
    return datetime().offset() != null;
  }

  @Override
  LocalDate readDate() throws SQLException {
    return parse(
        "date",
        text -> {
          boolean plain = text.length() > 10 && text.charAt(4) == '-' && !text.endsWith(" BC");
          LocalDate date = DatetimeText.parse(plain ? text.substring(0, 10) : text).date();
          if (date == null) {
            throw new DateTimeException(text);
          }
          return date;
        });
  }

  @Override
  LocalTime readTime() throws SQLException {
    return required(datetime().time(), "time");
  }

  @Override
  LocalDateTime readDateTime() throws SQLException {
    DatetimeText fields = datetime();
    if (!SqlTimes.isInfinite(required(fields.date(), "date")) && fields.offset() != null) {
      throw SqlErrors.conversion(
          "'" + source.text() + "' has an offset; read it as OffsetDateTime");
    }
    return fields.dateTime();
  }

  @Override
  LocalDateTime readTimestampFields() throws SQLException {
    return datetime().dateTime();
  }

  @Override
  OffsetDateTime readOffsetDateTime() throws SQLException {
    DatetimeText fields = datetime();
    return fields.dateTime().atOffset(required(fields.offset(), "offset"));
  }

  @Override
  UUID readUuid() throws SQLException {
    return parse("UUID", UUID::fromString);
  }

  @Override
  float[] readVector() throws SQLException {
    return parse("vector", VectorText::parse);
  }
}
