package io.phenixdb.jdbc.value;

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
 * A value that arrives as PostgreSQL's text, such as a range or a {@code timetz}. With {@code
 * compatibility=postgresql}, a server of release 0.5.0 sends most types so.
 */
class PostgresAccessor extends TextAccessor {

  private final PgType postgres;

  PostgresAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
    this.postgres = type.postgres();
  }

  @Override
  Object readAsPgjdbc() throws SQLException {
    return switch (postgres.jdbcType()) {
      case Types.BIT -> readText().length() == 1 ? readBoolean() : readPgObject();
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
      default -> postgres.name().equals("uuid") ? readUuid() : readPgObject();
    };
  }

  @Override
  double readDouble() throws SQLException {
    return isMoney() ? readDecimal().doubleValue() : super.readDouble();
  }

  @Override
  BigDecimal readDecimal() throws SQLException {
    return isMoney() ? new BigDecimal(readText().replaceAll("[$,]", "")) : super.readDecimal();
  }

  private boolean isMoney() {
    return postgres.name().equals("money");
  }

  @Override
  byte[] readBytes() throws SQLException {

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
    ColumnType elementType = type.as(element, type.style());

    List<@Nullable String> parts = PostgresLiterals.elements(literal, element.name());
    @Nullable String[] texts = new @Nullable String[parts.size()];
    @Nullable Object[] values = new @Nullable Object[parts.size()];
    for (int i = 0; i < values.length; i++) {
      String text = parts.get(i);
      texts[i] = text;
      values[i] =
          text != null && literal.startsWith("{{")
              ? array(text)
              : of(elementType, new TextSource(() -> text), null).getElement();
    }
    return new MemoryArray(literal.startsWith("{{") ? type : elementType, values, texts);
  }
}
