package io.phenixdb.jdbc.value;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** TINYINT to BIGINT. */
final class IntegerAccessor extends ColumnAccessor {
  private final boolean wide;

  IntegerAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
    this.wide = type.kind() == ValueKind.BIGINT;
  }

  @Override
  Object readObject() {
    long value = source.longValue();
    if (wide) {
      return value;
    }
    return (int) value;
  }

  @Override
  String readText() {
    return Long.toString(source.longValue());
  }

  @Override
  long readLong() {
    return source.longValue();
  }

  @Override
  double readDouble() {
    return source.longValue();
  }

  @Override
  BigDecimal readDecimal() {
    return BigDecimal.valueOf(source.longValue());
  }

  @Override
  boolean readBoolean() throws SQLException {
    if (type.postgres() != null && source.longValue() != 0 && source.longValue() != 1) {
      throw PostgresAccessor.notBoolean(readText());
    }
    return source.longValue() != 0;
  }

  @Override
  byte[] readBytes() throws SQLException {
    return type.postgres() == null
        ? super.readBytes()
        : readText().getBytes(StandardCharsets.US_ASCII);
  }
}
