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
  private static final byte[] NO_TAIL = {};

  private ExtendedValues() {}

  /** The value of a key without a tail. */
  public static byte[] of(byte[] key) {
    return of(key, NO_TAIL);
  }

  /** The value of a key and a tail. */
  public static byte[] of(byte[] key, byte[] tail) {
    boolean isLong = tail.length >= LONG_TAIL;
    ByteBuffer out = ByteBuffer.allocate(key.length + tail.length + (isLong ? 5 : 1));
    out.put(key).put(tail);
    if (isLong) {
      out.putInt(tail.length);
    }
    return out.put((byte) Math.min(tail.length, LONG_TAIL)).array();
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
