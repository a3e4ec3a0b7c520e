package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads PostgreSQL's text of a value, or the bytes of a {@code bytea}, as PostgreSQL's driver does.
 */
final class PostgresAccessor extends TextAccessor {

  private final PgType postgres;

  PostgresAccessor(
      ColumnType type, PgType postgres, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
    this.postgres = postgres;
  }

  @Override
  Object readObject() throws SQLException {
    return switch (postgres.jdbcType()) {
      case Types.BIT -> readText().length() == 1 ? readBoolean() : other();
      case Types.SMALLINT, Types.INTEGER -> getInt();
      case Types.BIGINT -> readLong();
      case Types.REAL -> Float.valueOf(readText());
      case Types.DOUBLE -> readDouble();
      case Types.NUMERIC -> new NumericAccessor(type, source, null).readObject();
      case Types.CHAR, Types.VARCHAR -> readText();
      case Types.BINARY -> readBytes();
      case Types.DATE -> Objects.requireNonNull(getDate(null));
      case Types.TIME -> readSqlTime(null);
      case Types.TIMESTAMP -> Objects.requireNonNull(getTimestamp(null));
      case Types.ARRAY -> readArray();
      case Types.SQLXML -> new MemoryXml(readText());
      default -> postgres.name().equals("uuid") ? readUuid() : other();
    };
  }

  private Object other() throws SQLException {
    return PostgresObjects.create(
        PostgresObjects.classOf(postgres.name()), postgres.name(), readText());
  }

  @Override
  String readText() {
    return type.kind() == ValueKind.VARBINARY
        ? "\\x" + HexFormat.of().formatHex(source.bytes())
        : source.text();
  }

  @Override
  double readDouble() throws SQLException {
    return isMoney() ? readDecimal().doubleValue() : super.readDouble();
  }

  @Override
  BigDecimal readDecimal() throws SQLException {
    try {
      return isMoney() ? new BigDecimal(readText().replaceAll("[$,]", "")) : super.readDecimal();
    } catch (SQLException e) {
      throw SqlErrors.of("22003", "Bad value for type BigDecimal : " + readText(), e);
    }
  }

  @Override
  boolean readBoolean() throws SQLException {
    try {
      return super.readBoolean();
    } catch (SQLException e) {
      SQLException refusal = notBoolean(readText());
      refusal.addSuppressed(e);
      throw refusal;
    }
  }

  static SQLException notBoolean(String text) {
    return SqlErrors.of("42846", "Cannot cast to boolean: \"" + text + "\"");
  }

  /** PostgreSQL's driver reads a blank text as the byte 0, though as no other number. */
  @Override
  public byte getByte() throws SQLException {
    return isNull() || readText().isBlank() ? 0 : super.getByte();
  }

  private boolean isMoney() {
    return postgres.name().equals("money");
  }

  @Override
  byte[] readBytes() throws SQLException {
    if (type.kind() == ValueKind.VARBINARY) {
      return source.bytes();
    }
    return postgres.jdbcType() == Types.BINARY
        ? HexFormat.of().parseHex(source.text().substring(2))
        : super.readBytes();
  }

  @Override
  boolean isInstant() {
    return postgres.name().equals("timestamptz");
  }

  @Override
  OffsetDateTime readOffsetDateTime() throws SQLException {
    if (postgres.jdbcType() != Types.TIMESTAMP || SqlTimes.isInfinite(readDate())) {
      return super.readOffsetDateTime();
    }
    return isInstant()
        ? super.readOffsetDateTime().withOffsetSameInstant(ZoneOffset.UTC)
        : readDateTime().atOffset(ZoneOffset.UTC);
  }

  /** A value with an offset keeps it, and only its date is replaced. */
  @Override
  Time readSqlTime(@Nullable Calendar calendar) throws SQLException {
    DatetimeText fields = datetime();
    LocalTime time = fields.dateTime().toLocalTime();
    ZoneOffset offset = fields.offset();
    long millis =
        offset == null
            ? SqlTimes.toTime(time, calendar).getTime()
            : time.atDate(LocalDate.EPOCH).toInstant(offset).toEpochMilli();
    return new Time(time.equals(LocalTime.MAX) ? millis + 1 : millis); // It stands for 24:00:00.
  }

  @Override
  Array readArray() throws SQLException {
    return postgres.array() ? attached(array(readText())) : super.readArray();
  }

  @Override
  float[] readVector() throws SQLException {
    if (!postgres.array()) {
      return super.readVector();
    }
    return new TextAccessor(
            type, new TextSource(() -> readText().replace('{', '[').replace('}', ']')), null)
        .readVector();
  }

  private MemoryArray array(String literal) throws SQLException {
    PgType element = postgres.elementType();
    ColumnType elementType = type.as(element);
    Class<?> wanted =
        switch (element.name()) {
          case "numeric", "bit" -> Object.class; // NaN and longer bit strings have other classes.
          case "hstore" -> PostgresObjects.OBJECT;
          default -> element.elementClass();
        };
    List<@Nullable String> parts = PostgresLiterals.elements(literal, element.name());
    @Nullable String[] texts = new @Nullable String[parts.size()];
    @Nullable Object[] values = new @Nullable Object[parts.size()];
    for (int i = 0; i < values.length; i++) {
      String text = parts.get(i);
      texts[i] = text;
      values[i] =
          text != null && literal.startsWith("{{")
              ? array(text)
              : of(elementType, new TextSource(() -> text), null).getObject(wanted);
    }
    return new MemoryArray(elementType, values, texts, literal);
  }
}
