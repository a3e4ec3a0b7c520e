package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.ExtendedValues;
import org.jspecify.annotations.Nullable;

/** Encodes values as bytes, each prefixed with a tag for its layout. The format is stored. */
final class PackedValues {
  static final int NULL = 0;
  static final int LONG = 1;
  static final int DOUBLE = 2;
  static final int BYTES = 3;
  static final int VECTOR = 4;
  static final int ARRAY = 5;

  private PackedValues() {}

  /** The extended value of the key in a writer, with some values as its tail. */
  static byte[] asTail(ByteWriter key, @Nullable Object[] values) {
    int keyEnd = key.size();
    writeAll(key, values);
    return ExtendedValues.of(key.array(), keyEnd, key.size());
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
        case byte[] bytes -> writeBytes(out, bytes, 0, bytes.length);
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

  /** Writes a byte string with its tag. */
  static void writeBytes(ByteWriter out, byte[] bytes, int start, int length) {
    out.putByte(BYTES);
    out.putVarLong(length);
    out.putBytes(bytes, start, length);
  }
}
