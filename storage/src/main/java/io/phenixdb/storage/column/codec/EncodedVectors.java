package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Locates and decodes single vectors of an encoded column, given its header. Immutable. */
public final class EncodedVectors {
  /** An upper bound of the header of a block of 4,096 rows. */
  public static final int MAX_HEADER_BYTES = 1024;

  private final long @Nullable [] nulls;

  /** Null if NULL rows are stored too. */
  private final @Nullable PresentRows present;

  private final int dimension;
  private final int codec;
  private final int componentBits;
  private final int startBytes;

  /** The codec is as {@link VectorBlocks} numbers them. */
  private EncodedVectors(ByteReader in, DataType type, int rows, IntSupplier readCodec) {
    this.nulls = ColumnCodec.readNulls(rows, in);
    this.dimension = VectorBlocks.dimension(type, in);
    int tag = readCodec.getAsInt();
    this.codec = tag & ~VectorBlocks.PRESENT_ONLY;
    this.present = tag == codec ? null : new PresentRows(nulls, rows, in);
    this.componentBits = VectorBlocks.bytes(codec, Byte.SIZE, in);
    this.startBytes = in.position();
  }

  /** Reads the header that {@link BlockCodec} wrote. Returns null if the block is compressed. */
  public static @Nullable EncodedVectors ofBlock(ByteReader in, DataType type, int rows) {
    return in.getByte() == 0 ? new EncodedVectors(in, type, rows, in::getByte) : null;
  }

  /** Reads the header that {@link ColumnCodec} wrote. */
  public static EncodedVectors ofColumn(ByteReader in, DataType type, int rows) {
    int flag = in.getByte() == ColumnCodec.PRESENT_VECTORS ? VectorBlocks.PRESENT_ONLY : 0;
    return new EncodedVectors(in, type, rows, () -> VectorBlocks.FLOAT32 | flag);
  }

  /** The offset of the first byte of a row. */
  public int from(int row) {
    return startBytes + (int) (bits(place(row)) >> 3);
  }

  /** The offset after the last byte of a row. */
  public int to(int row) {
    return isNull(row) ? from(row) : startBytes + (int) ((bits(place(row) + 1) + 7) >> 3);
  }

  private int place(int row) {
    return present == null ? row : present.rank(row);
  }

  private long bits(int rows) {
    return (long) rows * dimension * componentBits;
  }

  private boolean isNull(int row) {
    return nulls != null && (nulls[row >> 6] & 1L << row) != 0;
  }

  /** As {@link VectorBlock#read}, given the bytes between {@link #from} and {@link #to}. */
  public boolean decode(ByteBuffer bytes, int row, float[] out, int offset) {
    if (isNull(row)) {
      return false;
    }
    VectorBlocks.decode(codec, bytes, (int) bits(place(row)) & 7, out, offset, dimension);
    return true;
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
      if (isNull(row)) {
        return false;
      }
      floats.get(place(row) * dimension, out, offset, dimension);
      return true;
    };
  }
}
