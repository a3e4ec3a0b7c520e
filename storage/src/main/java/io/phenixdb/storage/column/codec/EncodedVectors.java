package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import org.jspecify.annotations.Nullable;

/** Locates and decodes single vectors of an encoded column, given its header. Immutable. */
public final class EncodedVectors {
  /** An upper bound of the header of a block of 4,096 rows. */
  public static final int MAX_HEADER_BYTES = 1024;

  private final long @Nullable [] nulls;
  private final int dimension;
  private final int codec;
  private final int componentBits;
  private final int startBytes;

  private EncodedVectors(ByteReader in, DataType type, int rows, boolean hasCodec) {
    this.nulls = ColumnCodec.readNulls(rows, in);
    this.dimension = VectorBlocks.dimension(type, in);
    this.codec = hasCodec ? in.getByte() : VectorBlocks.FLOAT32;
    this.componentBits = VectorBlocks.bytes(codec, Byte.SIZE, in);
    this.startBytes = in.position();
  }

  /** Reads the header that {@link BlockCodec} wrote. Returns null if the block is compressed. */
  public static @Nullable EncodedVectors ofBlock(ByteReader in, DataType type, int rows) {
    return in.getByte() == 0 ? new EncodedVectors(in, type, rows, true) : null;
  }

  /** Reads the header that {@link ColumnCodec} wrote. */
  public static EncodedVectors ofColumn(ByteReader in, DataType type, int rows) {
    in.skip(1);
    return new EncodedVectors(in, type, rows, false);
  }

  /** The offset of the first byte of a row. */
  public int from(int row) {
    return startBytes + (int) (bits(row) >> 3);
  }

  /** The offset after the last byte of a row. */
  public int to(int row) {
    return startBytes + (int) ((bits(row + 1) + 7) >> 3);
  }

  private long bits(int rows) {
    return (long) rows * dimension * componentBits;
  }

  private boolean isNull(int row) {
    return nulls != null && (nulls[row >> 6] & 1L << row) != 0;
  }

  /** As {@link VectorBlock#read}, given the bytes between {@link #from} and {@link #to}. */
  public boolean decode(ByteBuffer bytes, int row, float[] out, int offset) {
    VectorBlocks.decode(codec, bytes, (int) bits(row) & 7, out, offset, dimension);
    return !isNull(row);
  }

  /** The vectors, given all bytes of the column. */
  public VectorBlock in(ByteBuffer column) {
    if (codec != VectorBlocks.FLOAT32) {
      return (row, out, offset) ->
          decode(column.slice(from(row), to(row) - from(row)), row, out, offset);
    }
    FloatBuffer floats =
        column
            .slice(startBytes, column.limit() - startBytes)
            .order(ByteOrder.LITTLE_ENDIAN)
            .asFloatBuffer();
    return (row, out, offset) -> {
      floats.get(row * dimension, out, offset, dimension);
      return !isNull(row);
    };
  }
}
