package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** One text for equal values that drivers return in different Java types. */
final class CanonicalText {
  private static final int SIGNIFICANT_DIGITS = 12;
  private static final int MIN_FRACTION_DIGITS = 4;

  private CanonicalText() {}

  /** The text of a value from a column of a type in {@link Types}; null for NULL. */
  static @Nullable String of(@Nullable Object value, int type) throws SQLException {
    if (value == null) {
      return null;
    } else if (value instanceof String text) {
      return type == Types.CHAR || type == Types.NCHAR ? text.stripTrailing() : text;
    } else if (value instanceof Boolean flag) {
      return flag ? "1" : "0";
    } else if (value instanceof Number number) {
      return ofNumber(number);
    } else if (value instanceof byte[] bytes) {
      return HexFormat.of().formatHex(bytes);
    } else if (value instanceof Blob blob) {
      int length = bounded(blob.length());
      return length == 0 ? "" : of(blob.getBytes(1, length), type);
    } else if (value instanceof Clob clob) {
      int length = bounded(clob.length());
      return length == 0 ? "" : clob.getSubString(1, length);
    } else if (value instanceof SQLXML xml) {
      return xml.getString();
    } else if (value instanceof java.sql.Array array) {
      return of(array.getArray(), type);
    }
    return value.getClass().isArray() ? ofArray(value) : ofTime(value).toString();
  }

  private static int bounded(long length) throws SQLException {
    if (length > Parameter.MAX_BUFFERED) {
      throw SqlErrors.of("54000", "a large object of length " + length + " is not compared");
    }
    return (int) length;
  }

  /** Rounds, because databases differ in the last digits of averages and floating-point sums. */
  private static String ofNumber(Number number) {
    if (number instanceof Integer
        || number instanceof Long
        || !Double.isFinite(number.doubleValue())) {
      return number.toString();
    }
    BigDecimal exact = new BigDecimal(number.toString());
    int integerDigits = exact.precision() - exact.scale();
    int scale = Math.max(MIN_FRACTION_DIGITS, SIGNIFICANT_DIGITS - integerDigits);
    return exact.setScale(scale, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
  }

  /** Has the form of pgvector's text, so that a vector equals a {@code float[]}. */
  private static String ofArray(Object array) throws SQLException {
    StringJoiner text = new StringJoiner(",", "[", "]");
    for (int i = 0; i < java.lang.reflect.Array.getLength(array); i++) {
      Object element = java.lang.reflect.Array.get(array, i);
      String own = of(element, Types.OTHER);
      text.add(element instanceof String ? own + "\0" : own);
    }
    return text.toString();
  }

  private static Object ofTime(Object value) {
    if (value instanceof Timestamp timestamp) {
      return timestamp.toInstant();
    } else if (value instanceof LocalDateTime local) {
      return Timestamp.valueOf(local).toInstant();
    } else if (value instanceof OffsetDateTime offset) {
      return offset.toInstant();
    } else if (value instanceof ZonedDateTime zoned) {
      return zoned.toInstant();
    } else if (value instanceof java.sql.Time time) {
      return time.toLocalTime().withNano(Math.floorMod(time.getTime(), 1000) * 1_000_000);
    }
    return value;
  }
}
