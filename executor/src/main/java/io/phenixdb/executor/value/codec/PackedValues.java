package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes values as bytes, each prefixed with a tag for its layout. The format is stored. */
final class PackedValues {
  private static final int NULL = 0;
  private static final int LONG = 1;
  private static final int DOUBLE = 2;
  private static final int BYTES = 3;
  private static final int VECTOR = 4;
  private static final int ARRAY = 5;

  private PackedValues() {}

  static byte[] pack(@Nullable Object[] values) {
    ByteWriter out = new ByteWriter(16 * values.length);
    writeAll(out, values);
    return out.toByteArray();
  }

  static @Nullable Object[] unpack(byte[] bytes) {
    return readAll(new ByteReader(bytes, "a stored value"));
  }

  private static void writeAll(ByteWriter out, @Nullable Object[] values) {
    out.putVarLong(values.length);
    for (Object value : values) {
      switch (value) {
        case null -> out.putByte(NULL);
        case Long number -> {
          out.putByte(LONG);
          out.putLong(number);
        }
        case Double number -> {
          out.putByte(DOUBLE);
          out.putLong(Double.doubleToLongBits(number));
        }
        case byte[] bytes -> {
          out.putByte(BYTES);
          out.putVarLong(bytes.length);
          out.putBytes(bytes, 0, bytes.length);
        }
        case float[] components -> {
          out.putByte(VECTOR);
          out.putVarLong(components.length);
          out.putFloats(components, 0, components.length);
        }
        default -> {
          out.putByte(ARRAY);
          writeAll(out, (Object[]) value);
        }
      }
    }
  }

  private static @Nullable Object[] readAll(ByteReader in) {
    @Nullable Object[] values = new Object[in.getCount(1)];
    for (int i = 0; i < values.length; i++) {
      values[i] = read(in.getByte(), in);
    }
    return values;
  }

  /** One of the values that are packed from a position on. */
  static @Nullable Object unpackOne(byte[] bytes, int start, int end, int index) {
    ByteReader in = new ByteReader(ByteBuffer.wrap(bytes, start, end - start), "a stored value");
    Objects.checkIndex(index, in.getCount(1));
    for (int i = 0; i < index; i++) {
      int tag = in.getByte();
      switch (tag) {
        case LONG, DOUBLE -> in.skip(Long.BYTES);
        case BYTES -> in.skip(in.getCount(1));
        default -> {
          var _ = read(tag, in);
        }
      }
    }
    return read(in.getByte(), in);
  }

  private static @Nullable Object read(int tag, ByteReader in) {
    return switch (tag) {
      case NULL -> null;
      case LONG -> in.getLong();
      case DOUBLE -> Double.longBitsToDouble(in.getLong());
      case BYTES -> in.getBytes(in.getCount(1));
      case VECTOR -> in.getFloats(in.getCount(Float.BYTES));
      case ARRAY -> readAll(in);
      default -> throw in.corrupt("an unknown layout of a field");
    };
  }
}
