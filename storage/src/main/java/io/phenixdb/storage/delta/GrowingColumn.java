package io.phenixdb.storage.delta;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.HeapArrays;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A column that one writer appends to while others read a prefix of it. The arrays double; a larger
 * one is published with release semantics after its content was copied, so a reader that knows how
 * many rows there are finds at least these in whatever array it loads. Rows are never changed.
 */
final class GrowingColumn {
  private static final int MIN_ROWS = 16;

  // A column uses one of these kinds of arrays; the others must not cost an object a column.
  private static final long[] NO_LONGS = {};
  private static final double[] NO_DOUBLES = {};
  private static final float[] NO_FLOATS = {};
  private static final byte[] NO_BYTES = {};
  private static final int[] NO_OFFSETS = {0};

  private final DataType type;
  private final Layout layout;
  private final int minRows;

  // Not volatile: a transaction that writes one row would pay for six full fences a column.
  private long[] longs = NO_LONGS;
  private double[] doubles = NO_DOUBLES;
  private float[] floats = NO_FLOATS;
  private byte[] bytes = NO_BYTES;
  private int[] offsets = NO_OFFSETS;
  private long @Nullable [] nulls;
  private final @Nullable GrowingColumn elements;
  private int size;

  /** The view of a full chunk, which all readers share as they do the blocks of a segment. */
  private volatile @Nullable View full;

  /** With its type, which saves each lookup a megamorphic call. */
  private record View(DataType type, ColumnVector column) {}

  /** Bytes of a row beyond which room is not made before it is needed. */
  private static final int MAX_RESERVED_ROW_BYTES = 64;

  /**
   * An empty column.
   *
   * @param minRows rows that room is made for at once
   */
  GrowingColumn(DataType type, int minRows) {
    this.type = type;
    this.layout = type.layout();
    boolean wide =
        layout == Layout.VECTOR && type.precision() > MAX_RESERVED_ROW_BYTES / Float.BYTES;
    this.minRows = wide ? 0 : minRows;
    this.elements =
        layout == Layout.ARRAY
            ? new GrowingColumn(Objects.requireNonNull(type.component()), 0)
            : null;
  }

  private GrowingColumn(DataType type, @Nullable GrowingColumn elements) {
    this.type = type;
    this.layout = type.layout();
    this.minRows = 0;
    this.elements = elements;
  }

  /** A column over the arrays of another, of which no row changes any more. */
  static GrowingColumn over(ColumnVector source) {
    GrowingColumn elements = source instanceof ArrayColumn arrays ? over(arrays.elements()) : null;
    GrowingColumn column = new GrowingColumn(source.type(), elements);
    column.nulls = source.nulls();
    column.size = source.size();
    switch (source) {
      case LongColumn longs -> column.longs = longs.values();
      case DoubleColumn doubles -> column.doubles = doubles.values();
      case VectorColumn vectors -> column.floats = vectors.values();
      case ArrayColumn arrays -> column.offsets = arrays.offsets();
      case BytesColumn bytes -> {
        column.offsets = bytes.offsets();
        column.bytes = trimmed(bytes.bytes(), bytes.offsets()[bytes.size()]);
      }
    }
    return column;
  }

  /** An array whose content readers see once it is stored in a field. */
  private static <T> T released(T array) {
    VarHandle.releaseFence();
    return array;
  }

  /** An array from a field, with the content that it had when it was stored there. */
  private static <T> T acquired(T array) {
    VarHandle.acquireFence();
    return array;
  }

  DataType type() {
    return type;
  }

  /** Gives back room for bytes that will not come, because no row will. Writer only. */
  void trim() {
    if (layout == Layout.BYTES) {
      bytes = released(trimmed(bytes, offsets[size]));
    }
  }

  /** The bytes, trimmed if more than an eighth of the array is unused. */
  private static byte[] trimmed(byte[] bytes, int used) {
    return bytes.length - used > bytes.length / 8 ? Arrays.copyOf(bytes, used) : bytes;
  }

  /** Appends NULLs until the column has this many rows. Writer only. */
  void padTo(int rows) {
    if (rows > size) {
      int from = size;
      ensureRows(rows);
      if (layout == Layout.BYTES || layout == Layout.ARRAY) {
        Arrays.fill(offsets, from + 1, rows + 1, offsets[from]);
      }
      size = rows;
      for (int row = from; row < rows; row++) {
        setNull(row);
      }
    }
  }

  private void setNull(int row) {
    long[] bits = nulls;
    if (bits == null) {
      // For all rows, not only up to this one: later rows without NULLs do not look here again.
      bits = new long[NullBits.words(roomFor(Math.max(size, row + 1)))];
    }
    NullBits.set(bits, row);
    nulls = released(bits);
  }

  /** The power of two that room is made for. */
  static int capacity(int rows) {
    return Math.max(MIN_ROWS, Integer.highestOneBit(Math.max(1, rows - 1)) << 1);
  }

  private int roomFor(int rows) {
    return Math.max(minRows, capacity(rows));
  }

  /** Makes room for this many rows; the null bitmap grows with them. */
  private void ensureRows(int rows) {
    // Most transactions write one row: room for more is made when a second one comes.
    int capacity = size == 0 && minRows == 0 ? rows : roomFor(rows);
    switch (layout) {
      case LONG -> {
        if (longs.length < rows) {
          longs = released(Arrays.copyOf(longs, capacity));
        }
      }
      case DOUBLE -> {
        if (doubles.length < rows) {
          doubles = released(Arrays.copyOf(doubles, capacity));
        }
      }
      case VECTOR -> {
        if (floats.length < rows * type.precision()) {
          floats = released(Arrays.copyOf(floats, Math.multiplyExact(capacity, type.precision())));
        }
      }
      case BYTES, ARRAY -> {
        if (offsets.length < rows + 1) {
          offsets = released(Arrays.copyOf(offsets, capacity + 1));
        }
      }
    }
    long[] bits = nulls;
    if (bits != null && bits.length < NullBits.words(rows)) {
      nulls = released(Arrays.copyOf(bits, NullBits.words(capacity)));
    }
  }

  /** Appends rows of a column of the same layout. Writer only. */
  void append(ColumnVector source, int from, int count) {
    int at = size;
    ensureRows(at + count);
    switch (source) {
      case LongColumn column -> System.arraycopy(column.values(), from, longs, at, count);
      case DoubleColumn column -> System.arraycopy(column.values(), from, doubles, at, count);
      case VectorColumn column -> {
        int dimension = type.precision();
        System.arraycopy(
            column.values(), from * dimension, floats, at * dimension, count * dimension);
      }
      case BytesColumn column -> appendBytes(column, from, count, at);
      case ArrayColumn column -> {
        GrowingColumn child = Objects.requireNonNull(elements);
        int first = column.offsets()[from];
        child.append(column.elements(), first, column.offsets()[from + count] - first);
        shiftOffsets(column.offsets(), from, count, at);
      }
    }
    size = at + count;
    int end = from + count;
    for (int row = from; (row = NullBits.next(source.nulls(), row, end)) < end; row++) {
      setNull(at + row - from);
    }
  }

  /**
   * Stores a number or string behind the last row if that takes no new memory. It becomes a row
   * with {@link #keepStaged}; otherwise the next append overwrites it. Writer only.
   */
  boolean stage(ColumnVector source, int row) {
    int at = size;
    if (nulls != null && at >= (long) Long.SIZE * nulls.length) {
      return false;
    }
    if (source instanceof LongColumn column && at < longs.length && !column.isNull(row)) {
      longs[at] = column.get(row);
    } else if (source instanceof DoubleColumn column
        && at < doubles.length
        && !column.isNull(row)) {
      doubles[at] = column.get(row);
    } else if (source instanceof BytesColumn column
        && at + 1 < offsets.length
        && !column.isNull(row)) {
      int start = column.offsets()[row];
      int length = column.offsets()[row + 1] - start;
      if (length > bytes.length - offsets[at]) {
        return false;
      }
      System.arraycopy(column.bytes(), start, bytes, offsets[at], length);
      offsets[at + 1] = offsets[at] + length;
    } else {
      return false;
    }
    return true;
  }

  /** Makes the value of {@link #stage} a row. Writer only. */
  void keepStaged() {
    size++;
  }

  private void appendBytes(BytesColumn column, int from, int count, int at) {
    int start = column.start(from);
    int length = column.offsets()[from + count] - start;
    int end = offsets[at];
    int needed = Math.addExact(end, length);
    if (needed > bytes.length) {
      long wanted = Math.max(needed, Math.min(Integer.MAX_VALUE - 8L, bytes.length * 2L));
      bytes = released(Arrays.copyOf(bytes, (int) Math.max(64, wanted)));
    }
    System.arraycopy(column.bytes(), start, bytes, end, length);
    shiftOffsets(column.offsets(), from, count, at);
  }

  private void shiftOffsets(int[] source, int from, int count, int at) {
    int[] target = offsets;
    int shift = target[at] - source[from];
    for (int i = 1; i <= count; i++) {
      target[at + i] = source[from + i] + shift;
    }
  }

  /**
   * The first rows as a column that shares the arrays.
   *
   * @param as the type that the column has in the reader's catalog, of the same layout
   * @param rows a count that the reader has learnt from the writer by a volatile read
   */
  @SuppressWarnings("ReferenceEquality")
  ColumnVector view(DataType as, int rows) {
    if (rows != DeltaChunk.ROWS) {
      return newView(as, rows);
    }
    View shared = full;
    if (shared == null || shared.type() != as) {
      shared = new View(as, newView(as, rows));
      full = shared;
    }
    return shared.column();
  }

  private ColumnVector newView(DataType as, int rows) {
    long[] bits = nulls; // Each case has an acquire fence behind this load.
    return switch (layout) {
      case LONG -> new LongColumn(as, acquired(longs), bits, rows);
      case DOUBLE -> new DoubleColumn(as, acquired(doubles), bits, rows);
      case VECTOR -> new VectorColumn(as, acquired(floats), bits, rows);
      case BYTES -> {
        int[] ends = acquired(offsets);
        yield new BytesColumn(as, acquired(bytes), ends, bits, rows);
      }
      case ARRAY -> {
        int[] ends = acquired(offsets);
        GrowingColumn child = Objects.requireNonNull(elements);
        DataType component = Objects.requireNonNull(as.component());
        yield new ArrayColumn(as, child.newView(component, ends[rows]), ends, bits, rows);
      }
    };
  }

  /** Bytes held in memory. */
  long memoryBytes() {
    GrowingColumn child = elements;
    long[] bits = nulls;
    return 8L * longs.length
        + 8L * doubles.length
        + HeapArrays.bytes(4L * floats.length)
        + HeapArrays.bytes(bytes.length)
        + (offsets.length > 1 ? 4L * offsets.length : 0)
        + (bits == null ? 0 : 8L * bits.length)
        + (child == null ? 0 : child.memoryBytes());
  }
}
