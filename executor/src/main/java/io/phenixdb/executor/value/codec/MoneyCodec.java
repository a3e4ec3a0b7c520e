package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** MONEY in the format of the C locale: {@code -$1,234.50}. The key has the cents. */
public final class MoneyCodec implements TypeCodec {
  /** The decimal places of an amount. */
  public static final int SCALE = 2;

  private static final Pattern TEXT =
      Pattern.compile("\\s*+\\$?\\s*+([-+(]?)\\s*+\\$?\\s*+([\\d,]*+(?:\\.\\d*+)?)([-+$)\\s]*+)");

  /** The value of an amount, rounded half up to cents; 22003 if it is too large. */
  public static byte[] box(BigDecimal amount) {
    try {
      long cents = amount.setScale(SCALE, RoundingMode.HALF_UP).unscaledValue().longValueExact();
      return ExtendedValues.of(
          ByteBuffer.allocate(Long.BYTES).putLong(cents ^ Long.MIN_VALUE).array());
    } catch (ArithmeticException tooLarge) {
      throw Errors.outOfRange(amount, DataType.MONEY);
    }
  }

  /** The amount of a value, with two decimal places. */
  public static BigDecimal amount(byte[] value) {
    return BigDecimal.valueOf(ByteBuffer.wrap(value).getLong() ^ Long.MIN_VALUE, SCALE);
  }

  /** The amounts of a column in cents. */
  public static LongColumn cents(BytesColumn column) {
    ByteBuffer keys = ByteBuffer.wrap(column.bytes());
    long[] cents = new long[column.size()];
    for (int row = 0; row < cents.length; row++) {
      cents[row] = column.isNull(row) ? 0 : keys.getLong(column.start(row)) ^ Long.MIN_VALUE;
    }
    return new LongColumn(DataType.BIGINT, cents, column.nulls(), cents.length);
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    Matcher parts = TEXT.matcher(text);
    if (text.length() > Numerics.MAX_PRECISION || !parts.matches()) {
      throw Errors.badText(text, type);
    }
    BigDecimal amount = new BigDecimal("0" + parts.group(2).replace(",", ""));
    String signs = parts.group(1) + parts.group(3);
    return box(signs.contains("-") || signs.contains("(") ? amount.negate() : amount);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    BigDecimal amount = amount(value);
    return String.format(Locale.ROOT, "%s$%,.2f", amount.signum() < 0 ? "-" : "", amount.abs());
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (to.is(ExtendedKind.NUMERIC)) {
      return value -> NumericCodec.box(amount((byte[]) value), to);
    } else if (to.kind() == TypeKind.DECIMAL) {
      return value -> Decimals.box(amount((byte[]) value), to);
    } else if (from.is(ExtendedKind.NUMERIC)) {
      return value -> box(NumericCodec.finite(Numerics.decode((byte[]) value), to));
    }
    return from.isNumeric() && from.layout() != Layout.DOUBLE
        ? value -> box(Decimals.of(value, from))
        : null;
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return switch (value) {
      case BigDecimal amount -> {
        Numerics.requireInRange(amount);
        yield box(amount);
      }
      case Long _, Integer _, Short _ -> box(BigDecimal.valueOf(((Number) value).longValue()));
      default -> null;
    };
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.integer(amount(value).unscaledValue().longValue(), Long.BYTES);
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return BigDecimal.valueOf(in.integer(Long.BYTES), SCALE).toPlainString();
  }
}
