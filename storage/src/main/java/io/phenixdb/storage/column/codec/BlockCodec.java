package io.phenixdb.storage.column.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.HeapArrays;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a block, that is of some rows of one column: every codec that fits states its
 * size and the shortest wins; heavy blocks are compressed with Zstandard on top when that helps.
 * Lossless, also for NaN payloads and the sign of zero. docs/formats/segment.md gives it byte for
 * byte. Stateless.
 */
public final class BlockCodec {
  private static final int ZSTD_LEVEL = 6;

  /** A block of 4096 vectors of 65,535 floats is the largest that can be. */
  private static final int MAX_RAW_BYTES = Integer.MAX_VALUE - 16;

  private BlockCodec() {}

  /**
   * Encodes all rows of a column.
   *
   * @param heavy whether bytes count more than time: the cold tier
   */
  public static byte[] encode(ColumnVector column, boolean heavy) {
    ByteWriter out = new ByteWriter(1024);
    out.putByte(0);
    encodeRaw(column, true, out);
    int rawBytes = out.size() - 1;
    if (heavy && rawBytes > 64) {
      byte[] packed = compress(Arrays.copyOfRange(out.array(), 1, out.size()));
      if (packed.length + 4 < rawBytes) {
        out.clear();
        out.putByte(1);
        out.putInt(rawBytes);
        out.putBytes(packed, 0, packed.length);
      }
    }
    return out.toByteArray();
  }

  private static void encodeRaw(ColumnVector column, boolean omitsNullVectors, ByteWriter out) {
    int size = column.size();
    ColumnCodec.writeNulls(column.nulls(), size, out);
    switch (column) {
      case LongColumn longs -> LongBlocks.write(longs.withNullsFilled(), size, out);
      case DoubleColumn doubles -> {
        long[] bits = new long[size];
        for (int i = 0; i < size; i++) {
          // NULL rows take the value before them, so that they cost little.
          bits[i] =
              doubles.isNull(i)
                  ? i == 0 ? 0 : bits[i - 1]
                  : Double.doubleToRawLongBits(doubles.get(i));
        }
        DoubleBlocks.write(bits, size, out);
      }
      case BytesColumn bytes -> BytesBlocks.write(bytes, out);
      case VectorColumn vectors -> VectorBlocks.write(vectors, omitsNullVectors, out);
      case ArrayColumn arrays -> {
        long[] lengths = new long[size];
        for (int i = 0; i < size; i++) {
          lengths[i] = arrays.offsets()[i + 1] - arrays.offsets()[i];
        }
        LongBlocks.write(lengths, size, out);
        int[] positions = ColumnCodec.elementPositions(arrays);
        encodeRaw(arrays.elements().gather(positions, positions.length), false, out);
      }
    }
  }

  /**
   * Decodes a block.
   *
   * @param source file and offset, for messages
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when the bytes are no such block
   */
  public static ColumnVector decode(ByteBuffer block, DataType type, int rows, Object source) {
    ByteReader in = new ByteReader(block, source);
    try {
      return decodeRaw(type, rows, in.getByte() == 1 ? decompressed(in, source) : in);
    } catch (OutOfMemoryError e) {
      throw in.tooLarge("the values");
    }
  }

  private static byte[] compress(byte[] raw) {
    try {
      return Zstd.compress(raw, ZSTD_LEVEL);
    } catch (LinkageError e) {
      throw ZstdLibrary.missing(e);
    }
  }

  private static ByteReader decompressed(ByteReader in, Object source) {
    int rawBytes = in.getInt();
    byte[] packed = in.getBytes(in.remaining());
    try {
      if (rawBytes < 0
          || rawBytes > MAX_RAW_BYTES
          || packed.length == 0
          || Zstd.getFrameContentSize(packed) != rawBytes) {
        throw in.corrupt("a compressed block of " + rawBytes + " bytes");
      }
      return new ByteReader(Zstd.decompress(packed, rawBytes), source);
    } catch (ZstdException e) {
      throw in.corrupt("a compressed block that cannot be decompressed");
    } catch (LinkageError e) {
      throw ZstdLibrary.missing(e);
    }
  }

  /** The name of the codec of an encoded block, as docs/formats/segment.md has it. */
  public static String codec(ByteBuffer block, DataType type, int rows, Object source) {
    ByteReader in = new ByteReader(block, source);
    boolean compressed = in.getByte() == 1;
    String codec = rawCodec(type, rows, compressed ? decompressed(in, source) : in);
    return compressed ? codec + " + zstd" : codec;
  }

  private static String rawCodec(DataType type, int rows, ByteReader in) {
    ColumnCodec.readNulls(rows, in);
    return switch (type.layout()) {
      case LONG, DOUBLE -> numberCodec(in.getByte(), in);
      case BYTES -> in.getByte() == BytesBlocks.DICTIONARY ? "dictionary" : "plain";
      case VECTOR -> {
        in.getInt();
        yield VectorBlocks.codec(in.getByte(), in);
      }
      case ARRAY -> {
        int[] offsets = BytesBlocks.offsets(LongBlocks.read(rows, in), in);
        yield rawCodec(Objects.requireNonNull(type.component()), offsets[rows], in);
      }
    };
  }

  private static String numberCodec(int codec, ByteReader in) {
    return switch (codec) {
      case LongBlocks.PLAIN -> "plain";
      case LongBlocks.CONSTANT -> "constant";
      case LongBlocks.FRAME_OF_REFERENCE -> "frame of reference";
      case LongBlocks.DIFFERENCES -> "differences";
      case LongBlocks.PATCHED_FRAME -> "patched frame";
      case LongBlocks.RUNS -> "runs";
      case DoubleBlocks.DECIMALS -> "decimals";
      case DoubleBlocks.HALVES -> "halves";
      default -> throw in.corrupt("an unknown codec of numbers, " + codec);
    };
  }

  private static ColumnVector decodeRaw(DataType type, int rows, ByteReader in) {
    long[] nulls = ColumnCodec.readNulls(rows, in);
    return switch (type.layout()) {
      case LONG -> new LongColumn(type, LongBlocks.read(rows, in), nulls, rows);
      case DOUBLE -> new DoubleColumn(type, DoubleBlocks.read(rows, in), nulls, rows);
      case BYTES -> BytesBlocks.read(type, rows, nulls, in);
      case VECTOR -> VectorBlocks.read(type, rows, nulls, in);
      case ARRAY -> {
        int[] offsets = BytesBlocks.offsets(LongBlocks.read(rows, in), in);
        DataType component = Objects.requireNonNull(type.component());
        yield new ArrayColumn(type, decodeRaw(component, offsets[rows], in), offsets, nulls, rows);
      }
    };
  }

  /**
   * Makes a block ready for reading some of its rows without decoding the others.
   *
   * @param check verifies what is read of the block
   * @param source as for {@link #decode}
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when the bytes are no such block
   */
  public static EncodedColumn open(
      ByteBuffer block, RangeCheck check, DataType type, int rows, Object source) {
    ByteReader in = new ByteReader(block, source, check);
    return openRaw(type, rows, in.getByte() == 1 ? decompressed(in, source) : in);
  }

  /**
   * The decoded size of each value of a block in bytes. Only the lengths are read.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when the bytes are no such block
   */
  public static IntUnaryOperator valueSizes(
      ByteBuffer block, RangeCheck check, DataType type, int rows, Object source) {
    ByteReader in = new ByteReader(block, source, check);
    return rawSizes(type, rows, in.getByte() == 1 ? decompressed(in, source) : in);
  }

  private static IntUnaryOperator rawSizes(DataType type, int rows, ByteReader in) {
    ColumnCodec.readNulls(rows, in);
    return switch (type.layout()) {
      case LONG, DOUBLE, VECTOR -> _ -> RowSizes.nominalBytes(type);
      case BYTES -> BytesBlocks.valueSizes(rows, in);
      case ARRAY -> {
        int[] offsets = BytesBlocks.offsets(LongBlocks.read(rows, in), in);
        IntUnaryOperator elements =
            rawSizes(Objects.requireNonNull(type.component()), offsets[rows], in);
        yield row ->
            Integer.BYTES + IntStream.range(offsets[row], offsets[row + 1]).map(elements).sum();
      }
    };
  }

  private static EncodedColumn openRaw(DataType type, int rows, ByteReader in) {
    LongBuffer nulls = in.getByte() == 0 ? null : in.viewLongs(NullBits.words(rows));
    EncodedColumn values = openValues(type, rows, nulls, in);
    return nulls == null
        ? values
        : (row, out) -> {
          if ((nulls.get(row >> 6) & 1L << row) == 0) {
            values.append(row, out);
          } else {
            out.appendNull();
          }
        };
  }

  private static EncodedColumn openValues(
      DataType type, int rows, @Nullable LongBuffer nulls, ByteReader in) {
    return switch (type.layout()) {
      case LONG -> {
        EncodedNumbers longs = LongBlocks.open(rows, in);
        yield (row, out) -> out.appendLong(longs.get(row));
      }
      case DOUBLE -> {
        IntToDoubleFunction doubles = DoubleBlocks.open(rows, in);
        yield (row, out) -> out.appendDouble(doubles.applyAsDouble(row));
      }
      case BYTES -> BytesBlocks.open(rows, in);
      case VECTOR -> VectorBlocks.open(type, rows, nulls, in);
      case ARRAY -> {
        EncodedNumbers lengths = LongBlocks.open(rows, in);
        int elementRows = BytesBlocks.end(lengths.sum(rows), in);
        EncodedColumn elements = openRaw(Objects.requireNonNull(type.component()), elementRows, in);
        yield (row, out) -> {
          long start = lengths.sum(row);
          long end = start + lengths.get(row);
          if (start < 0 || start > end || end > elementRows) {
            throw in.corrupt("an array from element " + start + " to " + end);
          }
          int count = in.fitting(end - start);
          for (int i = 0; i < count; i++) {
            elements.append((int) start + i, out.elements());
          }
          out.endArray();
        };
      }
    };
  }

  /** For a dictionary-encoded column, this includes the bytes that it expands to on demand. */
  private static long memoryBytes(BytesColumn column) {
    BytesColumn dictionary = column.dictionary();
    return HeapArrays.bytes(column.byteCount())
        + 4L * column.size()
        + (dictionary == null ? 0 : memoryBytes(dictionary) + 4L * column.size());
  }

  /** Approximate bytes of a column in memory. */
  public static long memoryBytes(ColumnVector column) {
    long nulls = column.mayHaveNulls() ? 8L * NullBits.words(column.size()) : 0;
    return nulls
        + 64
        + switch (column) {
          case LongColumn longs -> 8L * longs.values().length;
          case DoubleColumn doubles -> 8L * doubles.values().length;
          case BytesColumn bytes -> memoryBytes(bytes);
          case VectorColumn vectors -> HeapArrays.bytes(4L * vectors.values().length);
          case ArrayColumn arrays -> memoryBytes(arrays.elements()) + 4L * arrays.offsets().length;
        };
  }
}
