package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The raw form of a column in a log record: layout, nulls, values; written and read at memory
 * speed. docs/formats/commit-log.md gives it byte for byte. Stateless.
 */
public final class ColumnCodec {
  private static final Layout[] LAYOUTS = Layout.values();

  /** Stands in the place of the layout for LONG values that are bit-packed. */
  private static final int PACKED = 5;

  /** Stands in the place of the layout for vectors of which NULL rows are left out. */
  static final int PRESENT_VECTORS = 6;

  /** Short transactions wait for the sync, however few bytes they write. */
  private static final int MIN_PACKED_ROWS = 64;

  private ColumnCodec() {}

  /**
   * Writes all rows of a column, many integers in as few bits as their range needs, and no NULL
   * vectors. Earlier releases cannot read that, so it is not for other nodes.
   */
  public static void writePacked(ColumnVector column, ByteWriter out) {
    int size = column.size();
    if (PresentRows.hasNullVector(column)) {
      VectorColumn present = PresentRows.of((VectorColumn) column);
      out.putByte(PRESENT_VECTORS);
      writeNulls(column.nulls(), size, out);
      out.putInt(present.dimension());
      out.putFloats(present.values(), 0, present.size() * present.dimension());
      return;
    }
    if (!(column instanceof LongColumn longs) || size < MIN_PACKED_ROWS) {
      write(column, out);
      return;
    }
    long[] values = longs.values();
    // The width of the signed distances from the first value takes one pass without branches.
    long differing = 0;
    for (int i = 0; i < size; i++) {
      long difference = values[i] - values[0];
      differing |= difference ^ (difference >> 63);
    }
    int bits = Long.SIZE + 1 - Long.numberOfLeadingZeros(differing);
    if (bits >= Long.SIZE) {
      write(column, out);
      return;
    }
    long base = values[0] - (1L << (bits - 1));
    out.putByte(PACKED);
    writeNulls(column.nulls(), size, out);
    out.putByte(bits);
    out.putLong(base);
    long[] words = BitPacking.pack(values, size, base, bits);
    out.putLongs(words, 0, words.length);
  }

  /** Whether the bytes of a column are of the form that only {@link #writePacked} writes. */
  public static boolean isPacked(MemorySegment column) {
    byte layout = column.get(ValueLayout.JAVA_BYTE, 0);
    return layout == PACKED || layout == PRESENT_VECTORS;
  }

  /** Writes all rows of a column. */
  public static void write(ColumnVector column, ByteWriter out) {
    int size = column.size();
    out.putByte(column.type().layout().ordinal());
    writeNulls(column.nulls(), size, out);
    switch (column) {
      case LongColumn longs -> out.putLongs(longs.values(), 0, size);
      case DoubleColumn doubles -> out.putDoubles(doubles.values(), 0, size);
      case VectorColumn vectors -> {
        out.putInt(vectors.dimension());
        out.putFloats(vectors.values(), 0, size * vectors.dimension());
      }
      case BytesColumn bytes -> {
        for (int i = 0; i < size; i++) {
          out.putVarLong(bytes.length(i));
        }
        int start = bytes.offsets()[0];
        out.putBytes(bytes.bytes(), start, bytes.offsets()[size] - start);
      }
      case ArrayColumn arrays -> {
        int[] positions = elementPositions(arrays);
        for (int i = 0; i < size; i++) {
          out.putVarLong(arrays.offsets()[i + 1] - arrays.offsets()[i]);
        }
        write(arrays.elements().gather(positions, positions.length), out);
      }
    }
  }

  /**
   * Reads a column of {@code size} rows.
   *
   * @param type the column's current type; another layout or dimension is XX001
   */
  public static ColumnVector read(DataType type, int size, ByteReader in) {
    int layout = in.getByte();
    if (layout == PACKED && type.layout() == Layout.LONG) {
      return readPacked(type, size, in);
    }
    if (layout == PRESENT_VECTORS && type.layout() == Layout.VECTOR) {
      PresentRows present = new PresentRows(readNulls(size, in), size, in);
      long components = (long) present.count() * VectorBlocks.dimension(type, in);
      return present.spread(type, in.getFloats(BytesBlocks.end(components, in)), size, in);
    }
    if (layout != type.layout().ordinal()) {
      throw in.corrupt("a column of another layout than " + type);
    }
    long[] nulls = readNulls(size, in);
    return switch (type.layout()) {
      case LONG -> new LongColumn(type, in.getLongs(size), nulls, size);
      case DOUBLE -> new DoubleColumn(type, in.getDoubles(size), nulls, size);
      case VECTOR -> {
        int dimension = in.getInt();
        if (dimension != type.precision()) {
          throw in.corrupt("vectors of dimension " + dimension + " instead of " + type);
        }
        yield new VectorColumn(
            type, in.getFloats(BytesBlocks.end((long) size * dimension, in)), nulls, size);
      }
      case BYTES -> {
        int[] offsets = readOffsets(size, in);
        yield new BytesColumn(type, in.getBytes(offsets[size]), offsets, nulls, size);
      }
      case ARRAY -> {
        int[] offsets = readOffsets(size, in);
        DataType component = Objects.requireNonNull(type.component());
        yield new ArrayColumn(type, read(component, offsets[size], in), offsets, nulls, size);
      }
    };
  }

  private static LongColumn readPacked(DataType type, int size, ByteReader in) {
    long[] nulls = readNulls(size, in);
    int bits = readWidth(in);
    long base = in.getLong();
    long[] words = in.getLongs(BitPacking.words(size, bits));
    return new LongColumn(type, BitPacking.unpack(words, size, base, bits), nulls, size);
  }

  private static int readWidth(ByteReader in) {
    int bits = in.getByte();
    if (bits < 1 || bits >= Long.SIZE) {
      throw in.corrupt("numbers of " + bits + " bits");
    }
    return bits;
  }

  /** Passes over a column of {@code size} rows. */
  public static void skip(int size, ByteReader in) {
    int layout = in.getByte();
    if (layout == PRESENT_VECTORS) {
      in.skip(4L * new PresentRows(readNulls(size, in), size, in).count() * in.getInt());
      return;
    }
    if (layout >= LAYOUTS.length && layout != PACKED) {
      throw in.corrupt("a column of layout " + layout);
    }
    if (in.getByte() != 0) {
      in.skip(8L * NullBits.words(size));
    }
    if (layout == PACKED) {
      in.skip(8 + 8L * BitPacking.words(size, readWidth(in)));
      return;
    }
    switch (LAYOUTS[layout]) {
      case LONG, DOUBLE -> in.skip(8L * size);
      case VECTOR -> in.skip(4L * size * in.getInt());
      case BYTES -> in.skip(readOffsets(size, in)[size]);
      case ARRAY -> skip(readOffsets(size, in)[size], in);
    }
  }

  /** Positions of the elements that belong to the rows of an array column, in order. */
  static int[] elementPositions(ArrayColumn arrays) {
    int first = arrays.offsets()[0];
    int[] positions = new int[arrays.offsets()[arrays.size()] - first];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = first + i;
    }
    return positions;
  }

  static void writeNulls(long @Nullable [] nulls, int size, ByteWriter out) {
    if (nulls == null) {
      out.putByte(0);
    } else {
      out.putByte(1);
      int words = NullBits.words(size);
      for (int i = 0; i < words; i++) {
        int rest = size - i * 64;
        out.putLong(rest >= 64 ? nulls[i] : nulls[i] & ((1L << rest) - 1));
      }
    }
  }

  static long @Nullable [] readNulls(int size, ByteReader in) {
    return in.getByte() == 0 ? null : in.getLongs(NullBits.words(size));
  }

  private static int[] readOffsets(int size, ByteReader in) {
    if (size > in.remaining()) {
      throw in.corrupt(size + " values in " + in.remaining() + " bytes");
    }
    int[] offsets = new int[size + 1];
    for (int i = 0; i < size; i++) {
      long end = offsets[i] + in.getVarLong();
      if (end < offsets[i] || end > Integer.MAX_VALUE - 8) {
        throw in.corrupt("values of more than 2 GiB");
      }
      offsets[i + 1] = (int) end;
    }
    return offsets;
  }
}
