package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Codecs of vectors: the narrowest component that holds every value exactly - one bit, a signed
 * byte, float16 or float32. Stateless.
 */
final class VectorBlocks {
  static final int FLOAT32 = 4;
  private static final int FLOAT16 = 5;
  private static final int INT8 = 6;
  private static final int BIT = 7;

  /** Added to a codec if NULL rows are left out. */
  static final int PRESENT_ONLY = 8;

  /** The eight components that each byte of bits stands for. */
  private static final float[] BITS_OF_BYTES = new float[256 * Byte.SIZE];

  static {
    for (int i = 0; i < BITS_OF_BYTES.length; i++) {
      BITS_OF_BYTES[i] = (i / Byte.SIZE >> i % Byte.SIZE) & 1;
    }
  }

  private VectorBlocks() {}

  static void write(VectorColumn column, boolean omitsNulls, ByteWriter out) {
    if (omitsNulls && PresentRows.hasNullVector(column)) {
      write(PresentRows.of(column), PRESENT_ONLY, out);
    } else {
      write(column, 0, out);
    }
  }

  private static void write(VectorColumn column, int flag, ByteWriter out) {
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
      out.putByte(BIT | flag);
      byte[] packed = new byte[(count + 7) / 8];
      for (int i = 0; i < count; i++) {
        packed[i >> 3] |= values[i] == 1 ? (byte) (1 << (i & 7)) : 0;
      }
      out.putBytes(packed, 0, packed.length);
    } else if (float16 && int8) {
      out.putByte(INT8 | flag);
      for (int i = 0; i < count; i++) {
        out.putByte((int) values[i]);
      }
    } else if (float16) {
      out.putByte(FLOAT16 | flag);
      for (int i = 0; i < count; i++) {
        short half = Float.floatToFloat16(values[i]);
        out.putByte(half);
        out.putByte(half >> 8);
      }
    } else {
      out.putByte(FLOAT32 | flag);
      out.putFloats(values, 0, count);
    }
  }

  /** The name of a codec. */
  static String codec(int codec, ByteReader in) {
    return switch (codec & ~PRESENT_ONLY) {
      case FLOAT32 -> "float32";
      case FLOAT16 -> "float16";
      case INT8 -> "int8";
      case BIT -> "bits";
      default -> throw in.corrupt("an unknown codec of vectors, " + codec);
    };
  }

  static VectorColumn read(DataType type, int rows, long @Nullable [] nulls, ByteReader in) {
    int dimension = dimension(type, in);
    int tag = in.getByte();
    int codec = tag & ~PRESENT_ONLY;
    PresentRows present = tag == codec ? null : new PresentRows(nulls, rows, in);
    int count = components(present == null ? rows : present.count(), dimension, in);
    float[] values =
        codec == FLOAT32
            ? in.getFloats(count)
            : floats(codec, in.getBytes(bytes(codec, count, in)), 0, count);
    return present == null
        ? new VectorColumn(type, values, nulls, rows)
        : present.spread(type, values, rows, in);
  }

  /** Makes vectors ready for being read one at a time. Only rows that are not NULL may be read. */
  static EncodedColumn open(DataType type, int rows, @Nullable LongBuffer nulls, ByteReader in) {
    int dimension = dimension(type, in);
    int tag = in.getByte();
    int codec = tag & ~PRESENT_ONLY;
    PresentRows present = tag == codec ? null : new PresentRows(words(nulls, rows), rows, in);
    int start = in.position();
    in.skip(bytes(codec, components(present == null ? rows : present.count(), dimension, in), in));
    return (row, out) -> {
      int component = (present == null ? row : present.rank(row)) * dimension;
      // Bits of two vectors may share a byte.
      int first = codec == BIT ? component & 7 : 0;
      int at = codec == BIT ? component >> 3 : bytes(codec, component, in);
      byte[] bytes = in.getBytesAt(start + at, bytes(codec, first + dimension, in));
      out.appendVector(floats(codec, bytes, first, dimension), 0);
    };
  }

  private static long @Nullable [] words(@Nullable LongBuffer nulls, int rows) {
    return nulls == null
        ? null
        : IntStream.range(0, NullBits.words(rows)).mapToLong(nulls::get).toArray();
  }

  static int dimension(DataType type, ByteReader in) {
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

  /** What this many components take. */
  static int bytes(int codec, int count, ByteReader in) {
    return switch (codec) {
      case FLOAT32 -> Math.multiplyExact(count, Float.BYTES);
      case FLOAT16 -> Math.multiplyExact(count, Short.BYTES);
      case INT8 -> count;
      case BIT -> (count + 7) / 8;
      default -> throw in.corrupt("an unknown codec of vectors, " + codec);
    };
  }

  /** Some components, as numbers of 32 bits. */
  private static float[] floats(int codec, byte[] components, int firstBit, int count) {
    float[] floats = new float[count];
    decode(codec, ByteBuffer.wrap(components), firstBit, floats, 0, count);
    return floats;
  }

  /** Decodes the first components of a buffer; bits may start within its first byte. */
  static void decode(
      int codec, ByteBuffer components, int firstBit, float[] out, int offset, int count) {
    ByteBuffer bytes = components.slice().order(ByteOrder.LITTLE_ENDIAN);
    switch (codec) {
      case FLOAT32 -> bytes.asFloatBuffer().get(out, offset, count);
      case FLOAT16 -> {
        short[] halves = new short[count]; // A loop over arrays is vectorized.
        bytes.asShortBuffer().get(halves);
        for (int i = 0; i < count; i++) {
          out[offset + i] = Float.float16ToFloat(halves[i]);
        }
      }
      case INT8 -> {
        byte[] numbers = new byte[count];
        bytes.get(numbers);
        for (int i = 0; i < count; i++) {
          out[offset + i] = numbers[i];
        }
      }
      default -> {
        int i = 0;
        for (; firstBit == 0 && i + Byte.SIZE <= count; i += Byte.SIZE) {
          System.arraycopy(
              BITS_OF_BYTES, (bytes.get(i >> 3) & 0xff) * Byte.SIZE, out, offset + i, Byte.SIZE);
        }
        for (; i < count; i++) {
          out[offset + i] = (bytes.get(firstBit + i >> 3) >> (firstBit + i & 7)) & 1;
        }
      }
    }
  }
}
