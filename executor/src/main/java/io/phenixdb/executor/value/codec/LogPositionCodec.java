package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PG_LSN: {@code 16/B374D848}. The key is the position in eight bytes. */
public final class LogPositionCodec implements TypeCodec {
  private static final Pattern TEXT = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");

  /** The value of a position. */
  public static byte[] box(long position) {
    return ExtendedValues.of(ByteBuffer.allocate(Long.BYTES).putLong(position).array());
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
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.bytes(ExtendedValues.key(value));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return text(in.integer(Long.BYTES));
  }
}
