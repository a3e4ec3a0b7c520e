package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * BIT VARYING. The key is the text of the bits, so the functions of texts apply. BIT(n) is a vector
 * of binary elements, and converts to and from it.
 */
final class BitStringCodec implements TypeCodec {
  private static byte[] box(String bits, DataType type) {
    requireLength(bits.length(), type);
    return ExtendedValues.of(bits.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] box(float[] components, DataType type) {
    requireLength(components.length, type);
    byte[] key = new byte[components.length];
    for (int i = 0; i < key.length; i++) {
      // Without a branch, because the bits are unpredictable. The shift drops the sign of a zero.
      int magnitude = Float.floatToRawIntBits(components[i]) << 1;
      key[i] = (byte) ('0' + ((magnitude | -magnitude) >>> 31));
    }
    return ExtendedValues.of(key);
  }

  private static void requireLength(int length, DataType type) {
    if (type.precision() != DataType.UNBOUNDED && length > type.precision()) {
      throw new DatabaseException(
          SqlState.STRING_DATA_RIGHT_TRUNCATION,
          "a string of " + length + " bits is too long for " + type);
    }
  }

  private static String bits(byte[] value) {
    return new String(ExtendedValues.key(value), StandardCharsets.US_ASCII);
  }

  /** Binary digits, perhaps after a B, or hexadecimal digits after an X. */
  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    boolean hexadecimal = text.regionMatches(true, 0, "x", 0, 1);
    int radix = hexadecimal ? 16 : 2;
    StringBuilder bits = new StringBuilder();
    for (int i = hexadecimal || text.regionMatches(true, 0, "b", 0, 1) ? 1 : 0;
        i < text.length();
        i++) {
      int digit = text.charAt(i) < 0x80 ? Character.digit(text.charAt(i), radix) : -1;
      if (digit < 0) {
        throw Errors.badText(text, type);
      }
      bits.append(Integer.toBinaryString(radix + digit).substring(1));
    }
    return box(bits.toString(), type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return bits(value);
  }

  @Override
  public byte[] fit(byte[] value, DataType type) {
    return box(bits(value), type);
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (from.element() == VectorElement.BINARY) {
      return value -> box((float[]) value, to);
    } else if (to.element() == VectorElement.BINARY) {
      return value -> CastText.parse(bits((byte[]) value), to, datetimes);
    }
    return switch (to.kind()) {
      case INTEGER -> value -> (long) number(bits((byte[]) value), Integer.SIZE, to).intValue();
      case BIGINT -> value -> number(bits((byte[]) value), Long.SIZE, to).longValue();
      default -> null;
    };
  }

  private static BigInteger number(String bits, int size, DataType type) {
    if (bits.length() > size) {
      throw Errors.outOfRange(bits, type);
    }
    return new BigInteger("0" + bits, 2);
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return value instanceof float[] components ? box(components, type) : null;
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    String bits = bits(value);
    String padded = bits + "0".repeat(Byte.SIZE - 1);
    out.integer(bits.length(), 4);
    for (int i = 0; i < bits.length(); i += Byte.SIZE) {
      out.integer(Integer.parseInt(padded, i, i + Byte.SIZE, 2), 1);
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    long count = in.integer(4);
    StringBuilder bits = new StringBuilder();
    while (bits.length() < count) {
      bits.append(Long.toBinaryString(0x100 | (in.integer(1) & 0xff)), 1, 1 + Byte.SIZE);
    }
    return bits.substring(0, (int) Math.max(0, count));
  }
}
