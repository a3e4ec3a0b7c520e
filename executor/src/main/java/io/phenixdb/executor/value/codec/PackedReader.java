package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads {@link PackedValues} in place; XX001 for what does not fit. Confined to one thread. */
final class PackedReader {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private final int end;
  private int at;

  PackedReader(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.at = start;
    this.end = end;
  }

  /** A reader of the tail of the extended value that ends at a position. */
  static PackedReader ofTail(byte[] bytes, int end) {
    return new PackedReader(bytes, ExtendedValues.keyEnd(bytes, end), end);
  }

  /** Passes over some bytes, and returns where they start. */
  int skip(long count) {
    if (count > end - at) {
      throw corrupt();
    }
    int start = at;
    at += (int) count;
    return start;
  }

  private static DatabaseException corrupt() {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, "a stored value is malformed; restore it from a backup");
  }

  /** Reads a number of values or bytes that follow. */
  int count() {
    long count = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += 7) {
      byte next = bytes[skip(1)];
      count |= (next & 0x7fL) << shift;
      if (next >= 0 && count <= end - at) {
        return (int) count;
      }
    }
    throw corrupt();
  }

  /** Reads the tag of a byte string or NULL. Returns the length of the string, or -1 for NULL. */
  int length() {
    return bytes[skip(1)] == PackedValues.NULL ? -1 : count();
  }

  /** Reads the number of values, and then all of them. */
  @Nullable Object[] all() {
    @Nullable Object[] values = new Object[count()];
    for (int i = 0; i < values.length; i++) {
      values[i] = next();
    }
    return values;
  }

  /** Reads a value in the layout of its type. */
  @Nullable Object next() {
    return switch (bytes[skip(1)]) {
      case PackedValues.NULL -> null;
      case PackedValues.LONG -> Long.valueOf(nextLong());
      case PackedValues.DOUBLE -> Double.longBitsToDouble(nextLong());
      case PackedValues.BYTES -> {
        int start = skip(count());
        yield Arrays.copyOfRange(bytes, start, at);
      }
      case PackedValues.VECTOR -> floats();
      case PackedValues.ARRAY -> all();
      default -> throw corrupt();
    };
  }

  /** Passes over a value. */
  void skipNext() {
    if (at < end && bytes[at] == PackedValues.BYTES) {
      skip(length());
    } else {
      var _ = next();
    }
  }

  private long nextLong() {
    return (long) LONGS.get(bytes, skip(Long.BYTES));
  }

  private float[] floats() {
    float[] components = new float[count()];
    int start = skip((long) Float.BYTES * components.length);
    ByteBuffer.wrap(bytes, start, at - start)
        .order(ByteOrder.LITTLE_ENDIAN)
        .asFloatBuffer()
        .get(components);
    return components;
  }
}
