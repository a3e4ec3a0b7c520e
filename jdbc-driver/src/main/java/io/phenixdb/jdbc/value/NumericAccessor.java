package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * NUMERIC, which arrives as text. NaN and the infinities are Doubles, as in PostgreSQL's driver.
 */
final class NumericAccessor extends ColumnAccessor {
  NumericAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  private static boolean isFinite(String text) {
    return Character.isDigit(text.charAt(text.length() - 1));
  }

  @Override
  Object readObject() {
    String text = source.text();
    return isFinite(text) ? new BigDecimal(text) : (Object) Double.valueOf(text);
  }

  @Override
  String readText() {
    return source.text();
  }

  @Override
  long readLong() throws SQLException {
    BigInteger value = readDecimal().toBigInteger();
    if (value.bitLength() >= Long.SIZE) {
      throw SqlErrors.of("22003", "value " + value + " is out of range for long");
    }
    return value.longValue();
  }

  @Override
  double readDouble() {
    return Double.parseDouble(source.text());
  }

  @Override
  BigDecimal readDecimal() throws SQLException {
    String text = source.text();
    if (!isFinite(text)) {
      throw SqlErrors.of("22003", "value " + text + " is no finite number; read it as a double");
    }
    return new BigDecimal(text);
  }

  @Override
  boolean readBoolean() throws SQLException {
    return readDecimal().signum() != 0;
  }
}
