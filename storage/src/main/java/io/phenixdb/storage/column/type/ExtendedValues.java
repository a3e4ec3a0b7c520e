package io.phenixdb.storage.column.type;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The envelope of all values of the kind {@link TypeKind#EXTENDED}: a key, a tail, and the length
 * of the tail. Two values are equal exactly when their keys are, and they are ordered as their keys
 * are as unsigned bytes. The tail holds what comparisons ignore, such as the trailing zeros of a
 * number.
 *
 * <p>The length of the tail is one byte. From 255 on it is a big-endian int followed by the byte
 * 255. The format is stored: docs/formats/values.md. Stateless.
 */
public final class ExtendedValues {
  private static final int LONG_TAIL = 0xff;

  private ExtendedValues() {}

  /** The value of a key without a tail. */
  public static byte[] of(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** The value of a key and a tail. */
  public static byte[] of(byte[] key, byte[] tail) {
    byte[] value = withTailLength(key, key.length, tail.length);
    System.arraycopy(tail, 0, value, key.length, tail.length);
    return value;
  }

  /** The value of an array that has the key up to one position, and then the tail up to another. */
  public static byte[] of(byte[] both, int keyEnd, int tailEnd) {
    return withTailLength(both, keyEnd, tailEnd - keyEnd);
  }

  private static byte[] withTailLength(byte[] start, int keyLength, int tailLength) {
    boolean isLong = tailLength >= LONG_TAIL;
    byte[] value = Arrays.copyOf(start, keyLength + tailLength + (isLong ? 5 : 1));
    if (isLong) {
      ByteBuffer.wrap(value).putInt(keyLength + tailLength, tailLength);
    }
    value[value.length - 1] = (byte) Math.min(tailLength, LONG_TAIL);
    return value;
  }

  /** Where the key ends of the value that ends at a position. */
  public static int keyEnd(byte[] bytes, int end) {
    int length = bytes[end - 1] & 0xff;
    return length < LONG_TAIL ? end - 1 - length : end - 5 - ByteBuffer.wrap(bytes).getInt(end - 5);
  }

  /** A copy of the key of a value. */
  public static byte[] key(byte[] value) {
    return Arrays.copyOf(value, keyEnd(value, value.length));
  }

  /** A copy of the tail of a value. */
  public static byte[] tail(byte[] value) {
    int end = value.length - ((value[value.length - 1] & 0xff) < LONG_TAIL ? 1 : 5);
    return Arrays.copyOfRange(value, keyEnd(value, value.length), end);
  }

  /** Compares two values of one type. */
  public static int compare(byte[] left, byte[] right) {
    return Arrays.compareUnsigned(
        left, 0, keyEnd(left, left.length), right, 0, keyEnd(right, right.length));
  }
}
