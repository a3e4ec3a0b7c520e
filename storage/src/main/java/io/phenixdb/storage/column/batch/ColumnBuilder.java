package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Grows a column row by row. Confined to one thread; after {@link #build} it is empty and may be
 * used again.
 *
 * <p>Which append method fits follows from the layout of the type: a LONG column takes {@link
 * #appendLong}, and so on.
 */
public final class ColumnBuilder {
  private static final int MIN_ROWS = 16;

  /** Vectors may be long: there is room for one at first. */
  private static final int MIN_ROWS_OF_VECTORS = 1;

  private static final long[] NO_LONGS = {};
  private static final double[] NO_DOUBLES = {};
  private static final float[] NO_FLOATS = {};
  private static final byte[] NO_BYTES = {};
  private static final int[] NO_OFFSETS = {};

  private final DataType type;
  private final Layout layout;
  private long[] longs = NO_LONGS;
  private double[] doubles = NO_DOUBLES;
  private float[] floats = NO_FLOATS;
  private byte[] bytes = NO_BYTES;
  private int[] offsets = NO_OFFSETS;
  private @Nullable ColumnBuilder elements;
  private long @Nullable [] nulls;
  private int size;

  /** An empty column of the type. */
  public ColumnBuilder(DataType type) {
    this(type, type.layout() == Layout.VECTOR ? MIN_ROWS_OF_VECTORS : MIN_ROWS);
  }

  /** An empty column of the type with room for this many rows at first. */
  public ColumnBuilder(DataType type, int rows) {
    this.type = type;
    this.layout = type.layout();
    reset(Math.max(1, rows));
    if (layout == Layout.VECTOR && rows > MIN_ROWS_OF_VECTORS) {
      floats = new float[Math.multiplyExact(rows, type.precision())];
    }
  }

  private void reset(int rows) {
    size = 0;
    nulls = null;
    switch (layout) {
      case LONG -> longs = new long[rows];
      case DOUBLE -> doubles = new double[rows];
      case VECTOR -> floats = new float[type.precision()];
      case BYTES -> {
        bytes = rows == 1 ? NO_BYTES : new byte[4 * rows];
        offsets = new int[rows + 1];
      }
      case ARRAY -> {
        offsets = new int[rows + 1];
        elements = new ColumnBuilder(Objects.requireNonNull(type.component()));
      }
    }
  }

  /** The type of the column. */
  public DataType type() {
    return type;
  }

  /** Rows appended so far. */
  public int size() {
    return size;
  }

  /** Appends NULL. */
  public void appendNull() {
    switch (layout) {
      case LONG -> appendLong(0);
      case DOUBLE -> appendDouble(0);
      case BYTES -> appendBytes(bytes, 0, 0);
      case VECTOR -> {
        ensureVector();
        size++;
      }
      case ARRAY -> endArray();
    }
    setNull(size - 1);
  }

  private void setNull(int row) {
    long[] bits = nulls;
    if (bits == null) {
      bits = new long[NullBits.words(Math.max(64, size))];
    } else if (NullBits.words(size) > bits.length) {
      bits = Arrays.copyOf(bits, Math.max(NullBits.words(size), bits.length * 2));
    }
    NullBits.set(bits, row);
    nulls = bits;
  }

  /** Appends a value to a LONG column. */
  public void appendLong(long value) {
    if (size == longs.length) {
      longs = Arrays.copyOf(longs, size * 2);
    }
    longs[size++] = value;
  }

  /** Appends a value to a DOUBLE column. */
  public void appendDouble(double value) {
    if (size == doubles.length) {
      doubles = Arrays.copyOf(doubles, size * 2);
    }
    doubles[size++] = value;
  }

  /** Appends a copy of some bytes to a BYTES column. */
  public void appendBytes(byte[] source, int start, int length) {
    growOffsets();
    int end = offsets[size];
    int newEnd = Math.addExact(end, length);
    reserveBytes(newEnd);
    System.arraycopy(source, start, bytes, end, length);
    offsets[++size] = newEnd;
  }

  private void reserveBytes(int total) {
    if (total > bytes.length) {
      bytes =
          Arrays.copyOf(
              bytes, Math.max(total, (int) Math.min(Integer.MAX_VALUE - 8L, bytes.length * 2L)));
    }
  }

  /** Appends text to a BYTES column. For an extended type the text is the key of the value. */
  public void appendString(String value) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    appendKey(utf8, 0, utf8.length);
  }

  /** Appends a copy of some bytes. For an extended type they are a key without a tail. */
  public void appendKey(byte[] source, int start, int length) {
    if (type.extension() == null) {
      appendBytes(source, start, length);
      return;
    }
    growOffsets();
    int end = offsets[size];
    int newEnd = Math.addExact(end, length + 1);
    reserveBytes(newEnd);
    System.arraycopy(source, start, bytes, end, length);
    bytes[newEnd - 1] = 0; // The length of the tail.
    offsets[++size] = newEnd;
  }

  /** As {@link #appendString}, or {@link #appendNull} for null. */
  public void appendStringOrNull(@Nullable String value) {
    if (value == null) {
      appendNull();
    } else {
      appendString(value);
    }
  }

  /** Appends a copy of {@code dimension} components to a VECTOR column. */
  public void appendVector(float[] source, int start) {
    ensureVector();
    System.arraycopy(source, start, floats, size * type.precision(), type.precision());
    size++;
  }

  /** The builder of the elements of an ARRAY column: append to it, then call {@link #endArray}. */
  public ColumnBuilder elements() {
    ColumnBuilder child = elements;
    if (child == null) {
      throw new IllegalStateException("not an array column: " + type);
    }
    return child;
  }

  /** Ends an array whose elements were appended to {@link #elements} since the previous one. */
  public void endArray() {
    growOffsets();
    offsets[++size] = elements().size();
  }

  /** Appends one row of a column of the same layout. */
  public void appendFrom(ColumnVector source, int row) {
    if (source.isNull(row)) {
      appendNull();
      return;
    }
    switch (source) {
      case LongColumn longColumn -> appendLong(longColumn.get(row));
      case DoubleColumn doubleColumn -> appendDouble(doubleColumn.get(row));
      case BytesColumn bytesColumn ->
          appendBytes(bytesColumn.bytes(), bytesColumn.start(row), bytesColumn.length(row));
      case VectorColumn vectorColumn ->
          appendVector(vectorColumn.values(), row * vectorColumn.dimension());
      case ArrayColumn arrayColumn -> {
        for (int i = arrayColumn.offsets()[row]; i < arrayColumn.offsets()[row + 1]; i++) {
          elements().appendFrom(arrayColumn.elements(), i);
        }
        endArray();
      }
    }
  }

  /** Appends all rows of a column of the same layout. */
  public void appendAll(ColumnVector source) {
    int first = size;
    int count = source.size();
    int needed = Math.addExact(size, count);
    if (source instanceof LongColumn column && layout == Layout.LONG) {
      if (needed > longs.length) {
        longs = Arrays.copyOf(longs, Math.max(needed, size * 2));
      }
      System.arraycopy(column.values(), 0, longs, size, count);
      size = needed;
      for (int row = 0; (row = NullBits.next(source.nulls(), row, count)) < count; row++) {
        longs[first + row] = 0;
        setNull(first + row);
      }
      return;
    }
    if (source instanceof BytesColumn column && column.dictionary() == null) {
      reserveBytes(
          Math.addExact(offsets[size], column.offsets()[column.size()] - column.offsets()[0]));
    }
    for (int row = 0; row < count; row++) {
      appendFrom(source, row);
    }
  }

  /** The finished column; the builder starts over. */
  public ColumnVector build() {
    ColumnVector column =
        switch (layout) {
          case LONG -> new LongColumn(type, longs, sizedNulls(), size);
          case DOUBLE -> new DoubleColumn(type, doubles, sizedNulls(), size);
          case BYTES -> new BytesColumn(type, bytes, offsets, sizedNulls(), size);
          case VECTOR -> new VectorColumn(type, floats, sizedNulls(), size);
          case ARRAY -> new ArrayColumn(type, elements().build(), offsets, sizedNulls(), size);
        };
    reset(1);
    return column;
  }

  private long @Nullable [] sizedNulls() {
    long[] bits = nulls;
    return bits == null ? null : Arrays.copyOf(bits, NullBits.words(size));
  }

  private void growOffsets() {
    if (size + 1 == offsets.length) {
      offsets = Arrays.copyOf(offsets, offsets.length * 2);
    }
  }

  private void ensureVector() {
    int needed = Math.multiplyExact(size + 1, type.precision());
    if (needed > floats.length) {
      floats =
          Arrays.copyOf(
              floats, (int) Math.max(needed, Math.min(Integer.MAX_VALUE - 8L, floats.length * 2L)));
    }
  }

  /** Bytes of the values so far. */
  public long sizeBytes() {
    return switch (type.layout()) {
      case BYTES -> 4L * size + offsets[size];
      case ARRAY -> 4L * size + elements().sizeBytes();
      case LONG, DOUBLE, VECTOR -> (long) size * RowSizes.nominalBytes(type);
    };
  }
}
