package io.phenixdb.executor.file.page;

import dev.hardwood.metadata.Encoding;
import dev.hardwood.metadata.PhysicalType;
import dev.hardwood.schema.SchemaNode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The values of a page, which leave out its NULLs. Confined to one thread. */
interface PageValues {
  /**
   * Reads the values of the next rows.
   *
   * @param present how many of the rows are not NULL
   */
  StoredRows read(int rows, long @Nullable [] nulls, int present);

  /** Returns how many of the next rows fit into a number of bytes; at least one does. */
  default int fitting(int rows, long bytes) {
    return rows;
  }

  /**
   * The values in the rest of a page that has no dictionary.
   *
   * @param most the greatest possible number of values
   */
  static PageValues of(SchemaNode.PrimitiveNode field, Encoding encoding, ByteBuffer in, int most) {
    PhysicalType type = field.type();
    int width = widthBytes(field);
    boolean whole = type == PhysicalType.INT32 || type == PhysicalType.INT64;
    boolean bytes = type == PhysicalType.BYTE_ARRAY;
    if (encoding == Encoding.PLAIN) {
      return switch (type) {
        case BOOLEAN -> NumberValues.ofTruths(HybridDecoder.ofBits(in));
        case INT32, INT64, FLOAT, DOUBLE -> NumberValues.plain(in, width);
        case INT96, FIXED_LEN_BYTE_ARRAY -> new FixedValues(in, width);
        case BYTE_ARRAY -> BinaryValues.plain(in, most);
      };
    } else if (encoding == Encoding.RLE && type == PhysicalType.BOOLEAN) {
      return NumberValues.ofTruths(new HybridDecoder(take(in, in.getInt()), 1));
    } else if (encoding == Encoding.DELTA_BINARY_PACKED && whole) {
      return NumberValues.ofDeltas(new DeltaDecoder(in, most), width);
    } else if (encoding == Encoding.DELTA_LENGTH_BYTE_ARRAY && bytes) {
      return BinaryValues.withLengths(in, most);
    } else if (encoding == Encoding.DELTA_BYTE_ARRAY
        && (bytes || type == PhysicalType.FIXED_LEN_BYTE_ARRAY)) {
      return BinaryValues.withPrefixes(in, most, width);
    } else if (encoding == Encoding.BYTE_STREAM_SPLIT && width > 0) {
      return of(field, Encoding.PLAIN, interleaved(in, width), most);
    }
    throw new IllegalArgumentException("a page of " + type + " has the encoding " + encoding);
  }

  /** The bytes of each value; 0 for booleans, and where the lengths vary. */
  private static int widthBytes(SchemaNode.PrimitiveNode field) {
    return switch (field.type()) {
      case BOOLEAN, BYTE_ARRAY -> 0;
      case INT32, FLOAT -> Integer.BYTES;
      case INT64, DOUBLE -> Long.BYTES;
      case INT96 -> Long.BYTES + Integer.BYTES;
      case FIXED_LEN_BYTE_ARRAY -> field.typeLength();
    };
  }

  /** Returns a buffer of the next bytes of another, and moves the other behind them. */
  static ByteBuffer take(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer taken = in.duplicate().limit(in.position() + length);
    in.position(taken.limit());
    return taken;
  }

  /** BYTE_STREAM_SPLIT stores the first bytes of all values, then their second bytes, and so on. */
  private static ByteBuffer interleaved(ByteBuffer in, int width) {
    if (in.remaining() % width != 0) {
      throw new BufferUnderflowException();
    }
    int count = in.remaining() / width;
    byte[] streams = in.array();
    byte[] plain = new byte[in.remaining()];
    for (int stream = 0, from = in.position(); stream < width; stream++, from += count) {
      for (int i = 0; i < count; i++) {
        plain[i * width + stream] = streams[from + i];
      }
    }
    return ByteBuffer.wrap(plain).order(ByteOrder.LITTLE_ENDIAN);
  }
}
