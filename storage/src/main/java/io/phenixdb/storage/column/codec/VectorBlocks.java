package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Codecs of vectors: the narrowest component that holds every value exactly - one bit, a signed
 * byte, float16 or float32. Stateless.
 */
final class VectorBlocks {
  private static final int FLOAT32 = 4;
  private static final int FLOAT16 = 5;
  private static final int INT8 = 6;
  private static final int BIT = 7;

  private VectorBlocks() {}

  static void write(VectorColumn column, ByteWriter out) {
    int count = column.size() * column.dimension();
    float[] values = column.values();
    boolean bit = true;
    boolean int8 = true;
    boolean float16 = true;
    for (int i = 0; i < count && float16; i++) {
      int bits = Float.floatToRawIntBits(values[i]);
      bit &= bits == 0 || values[i] == 1;
      int8 &= Float.floatToRawIntBits((float) (byte) values[i]) == bits;
      float16 =
          bits == Float.floatToRawIntBits(Float.float16ToFloat(Float.floatToFloat16(values[i])));
    }
    out.putInt(column.dimension());
    if (float16 && bit) {
      out.putByte(BIT);
      byte[] packed = new byte[(count + 7) / 8];
      for (int i = 0; i < count; i++) {
        packed[i >> 3] |= values[i] == 1 ? (byte) (1 << (i & 7)) : 0;
      }
      out.putBytes(packed, 0, packed.length);
    } else if (float16 && int8) {
      out.putByte(INT8);
      for (int i = 0; i < count; i++) {
        out.putByte((int) values[i]);
      }
    } else if (float16) {
      out.putByte(FLOAT16);
      for (int i = 0; i < count; i++) {
        short half = Float.floatToFloat16(values[i]);
        out.putByte(half);
        out.putByte(half >> 8);
      }
    } else {
      out.putByte(FLOAT32);
      out.putFloats(values, 0, count);
    }
  }

  /** The name of a codec. */
  static String codec(int codec, ByteReader in) {
    return switch (codec) {
      case FLOAT32 -> "float32";
      case FLOAT16 -> "float16";
      case INT8 -> "int8";
      case BIT -> "bits";
      default -> throw in.corrupt("an unknown codec of vectors, " + codec);
    };
  }

  static VectorColumn read(DataType type, int rows, long @Nullable [] nulls, ByteReader in) {
    int dimension = dimension(type, in);
    int codec = in.getByte();
    int count = components(rows, dimension, in);
    float[] values =
        codec == FLOAT32
            ? in.getFloats(count)
            : floats(codec, in.getBytes(bytes(codec, count, in)), 0, count);
    return new VectorColumn(type, values, nulls, rows);
  }

  /** Makes vectors ready for being read one at a time. */
  static EncodedColumn open(DataType type, int rows, ByteReader in) {
    int dimension = dimension(type, in);
    int codec = in.getByte();
    int start = in.position();
    in.skip(bytes(codec, components(rows, dimension, in), in));
    return (row, out) -> {
      // Bits of two vectors may share a byte.
      int first = codec == BIT ? row * dimension & 7 : 0;
      int at = codec == BIT ? row * dimension >> 3 : bytes(codec, row * dimension, in);
      byte[] bytes = in.getBytesAt(start + at, bytes(codec, first + dimension, in));
      out.appendVector(floats(codec, bytes, first, dimension), 0);
    };
  }

  private static int dimension(DataType type, ByteReader in) {
    int dimension = in.getInt();
    if (dimension != type.precision()) {
      throw in.corrupt("vectors of dimension " + dimension + " instead of " + type);
    }
    return dimension;
  }

  private static int components(int rows, int dimension, ByteReader in) {
    long count = (long) rows * dimension;
    if (count > (long) Byte.SIZE * in.remaining()) {
      throw in.corrupt(rows + " vectors of dimension " + dimension);
    }
    return (int) count;
  }

  /** What so many components take. */
  private static int bytes(int codec, int count, ByteReader in) {
    return switch (codec) {
      case FLOAT32 -> Math.multiplyExact(count, Float.BYTES);
      case FLOAT16 -> Math.multiplyExact(count, Short.BYTES);
      case INT8 -> count;
      case BIT -> (count + 7) / 8;
      default -> throw in.corrupt("an unknown codec of vectors, " + codec);
    };
  }

  /** Some components, as numbers of 32 bits. */
  private static float[] floats(int codec, byte[] components, int first, int count) {
    ByteBuffer bytes = ByteBuffer.wrap(components).order(ByteOrder.LITTLE_ENDIAN);
    float[] floats = new float[count];
    switch (codec) {
      case FLOAT32 -> bytes.asFloatBuffer().get(first, floats);
      case FLOAT16 -> {
        for (int i = 0; i < count; i++) {
          floats[i] = Float.float16ToFloat(bytes.getShort(Short.BYTES * (first + i)));
        }
      }
      case INT8 -> {
        for (int i = 0; i < count; i++) {
          floats[i] = bytes.get(first + i);
        }
      }
      default -> {
        for (int i = 0; i < count; i++) {
          floats[i] = (bytes.get(first + i >> 3) >> (first + i & 7)) & 1;
        }
      }
    }
    return floats;
  }
}
