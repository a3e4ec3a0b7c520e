package io.phenixdb.executor.file.vector;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The binary encoding of the numbers in a file.
 *
 * @param kind f, i or u: floating-point, or integer with or without a sign
 */
record NumberLayout(char kind, int bytes, ByteOrder order) {

  /** Whether the numbers may have fractions. */
  boolean isFloating() {
    return kind == 'f';
  }

  /** Whether the numbers may be too large for a long. */
  boolean isUnsignedLong() {
    return kind == 'u' && bytes == Long.BYTES;
  }

  /** The next floating-point number of a buffer in this order. */
  double readFloating(ByteBuffer numbers) {
    return switch (bytes) {
      case 2 -> Float.float16ToFloat(numbers.getShort());
      case 4 -> numbers.getFloat();
      default -> numbers.getDouble();
    };
  }

  /** The next integer of a buffer in this order; the bits of an unsigned long. */
  long readInteger(ByteBuffer numbers) {
    boolean signed = kind == 'i';
    return switch (bytes) {
      case 1 -> signed ? numbers.get() : numbers.get() & 0xFF;
      case 2 -> signed ? numbers.getShort() : numbers.getShort() & 0xFFFF;
      case 4 -> signed ? numbers.getInt() : Integer.toUnsignedLong(numbers.getInt());
      default -> numbers.getLong();
    };
  }
}
