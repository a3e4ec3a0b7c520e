package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * NUMERIC, in either form of {@link ValueKind#NUMERIC}. NaN and the infinities are Doubles, as in
 * PostgreSQL's driver.
 */
final class NumericAccessor extends ColumnAccessor {
  NumericAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  @Override
  Number readObject() {
    byte[] value = source.bytes();
    if (value[0] == 0) {
      ByteBuffer fields = ByteBuffer.wrap(value);
      return BigDecimal.valueOf(fields.getLong(1 + Integer.BYTES), fields.getInt(1));
    }
    String text = new String(value, StandardCharsets.US_ASCII);
    return Character.isDigit(value[value.length - 1])
        ? new BigDecimal(text)
        : (Number) Double.valueOf(text);
  }

  @Override
  String readText() {
    Number number = readObject();
    return number instanceof BigDecimal finite ? finite.toPlainString() : number.toString();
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
    return readObject().doubleValue();
  }

  @Override
  BigDecimal readDecimal() throws SQLException {
    Number number = readObject();
    if (number instanceof BigDecimal finite) {
      return finite;
    }
    throw SqlErrors.of("22003", "value " + number + " is no finite number; read it as a double");
  }

  @Override
  boolean readBoolean() throws SQLException {
    return readDecimal().signum() != 0;
  }
}
