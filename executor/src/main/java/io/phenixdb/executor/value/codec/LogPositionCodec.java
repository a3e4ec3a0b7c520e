package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Numerics;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PG_LSN: {@code 16/B374D848}. The key is the position in eight bytes. */
public final class LogPositionCodec implements TypeCodec {
  private static final Pattern TEXT = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");

  /** The value of a position. */
  public static byte[] box(long position) {
    return ExtendedValues.of(ByteBuffer.allocate(Long.BYTES).putLong(position).array());
  }

  /** The position of a value. */
  public static long unbox(byte[] value) {
    return ByteBuffer.wrap(ExtendedValues.key(value)).getLong();
  }

  /** The text of a position. */
  public static String text(long position) {
    return String.format(Locale.ROOT, "%X/%X", position >>> 32, position & 0xFFFF_FFFFL);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return text(ByteBuffer.wrap(value).getLong());
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    Matcher halves = TEXT.matcher(text);
    if (!halves.matches()) {
      throw Errors.badText(text, type);
    }
    return box(Long.parseLong(halves.group(1), 16) << 32 | Long.parseLong(halves.group(2), 16));
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    return from.is(ExtendedKind.NUMERIC)
        ? value -> ofNumber(NumericCodec.finite(Numerics.decode((byte[]) value), to))
        : null;
  }

  private static byte[] ofNumber(BigDecimal number) {
    BigInteger position = number.setScale(0, RoundingMode.HALF_UP).toBigInteger();
    if (position.signum() < 0 || position.bitLength() > Long.SIZE) {
      throw Errors.outOfRange(number, DataType.PG_LSN);
    }
    return box(position.longValue());
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.bytes(ExtendedValues.key(value));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return text(in.integer(Long.BYTES));
  }
}
