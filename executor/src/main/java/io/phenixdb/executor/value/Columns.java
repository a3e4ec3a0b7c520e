package io.phenixdb.executor.value;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whole columns: made of NULLs, repeated, retyped, joined end to end, measured. */
public final class Columns {
  private Columns() {}

  /** A column of NULLs. */
  public static ColumnVector nulls(DataType type, int size) {
    return NullColumns.of(type, size);
  }

  /** A column that repeats the only row of another. */
  public static ColumnVector broadcast(ColumnVector single, int size) {
    assert single.size() == 1 : single.size();
    if (size > 1 && single instanceof LongColumn longs && !single.isNull(0)) {
      long[] values = new long[size];
      Arrays.fill(values, longs.get(0));
      return new LongColumn(single.type(), values, null, size);
    }
    return size == 1 ? single : single.gather(new int[size], size);
  }

  /** The same values with other nulls; nothing is copied. */
  public static ColumnVector withNulls(ColumnVector column, long @Nullable [] nulls) {
    return switch (column) {
      case LongColumn c -> new LongColumn(c.type(), c.values(), nulls, c.size());
      case DoubleColumn c -> new DoubleColumn(c.type(), c.values(), nulls, c.size());
      case BytesColumn c -> c.withNulls(nulls);
      case VectorColumn c -> new VectorColumn(c.type(), c.values(), nulls, c.size());
      case ArrayColumn c -> new ArrayColumn(c.type(), c.elements(), c.offsets(), nulls, c.size());
    };
  }

  /** A column of values that were computed for all rows of another, with its NULLs. */
  public static LongColumn computed(DataType type, long[] values, ColumnVector source) {
    for (int row = 0;
        (row = NullBits.next(source.nulls(), row, source.size())) < source.size();
        row++) {
      values[row] = 0;
    }
    return new LongColumn(type, values, source.nulls(), source.size());
  }

  /** The same rows without those that a selection left out; what a batch must be to be kept. */
  public static Batch dense(Batch batch) {
    return Batch.of(batch.size(), batch.columns());
  }

  /** Batches joined end to end; 53200 when a column would exceed two gigabytes of values. */
  public static Batch concat(List<Batch> batches, List<DataType> types) {
    if (batches.size() == 1) {
      return batches.getFirst();
    }
    long rows = 0;
    for (Batch batch : batches) {
      rows += batch.size();
    }
    int size = limited(rows);
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnVector[] parts = new ColumnVector[batches.size()];
      for (int b = 0; b < parts.length; b++) {
        parts[b] = batches.get(b).column(i);
      }
      columns[i] = concat(types.get(i), parts, size);
    }
    return Batch.of(size, columns);
  }

  /** Columns of one type end to end; {@code size} is the sum of their sizes. */
  public static ColumnVector concat(DataType type, ColumnVector[] parts, int size) {
    long[] nulls = concatNulls(parts, size);
    int at = 0;
    switch (type.layout()) {
      case LONG -> {
        long[] values = new long[size];
        for (ColumnVector part : parts) {
          System.arraycopy(((LongColumn) part).values(), 0, values, at, part.size());
          at += part.size();
        }
        return new LongColumn(type, values, nulls, size);
      }
      case DOUBLE -> {
        double[] values = new double[size];
        for (ColumnVector part : parts) {
          System.arraycopy(((DoubleColumn) part).values(), 0, values, at, part.size());
          at += part.size();
        }
        return new DoubleColumn(type, values, nulls, size);
      }
      case VECTOR -> {
        int dimension = type.precision();
        float[] values = new float[limited((long) size * dimension)];
        for (ColumnVector part : parts) {
          int length = part.size() * dimension;
          System.arraycopy(((VectorColumn) part).values(), 0, values, at, length);
          at += length;
        }
        return new VectorColumn(type, values, nulls, size);
      }
      case BYTES -> {
        return concatBytes(type, parts, nulls, size);
      }
      case ARRAY -> {
        return concatArrays(type, parts, nulls, size);
      }
    }
    throw new IllegalStateException("unknown layout of " + type);
  }

  @SuppressWarnings("ReferenceEquality")
  private static ColumnVector concatBytes(
      DataType type, ColumnVector[] parts, long @Nullable [] nulls, int size) {
    BytesColumn dictionary = Dictionaries.shared(parts);
    if (dictionary != null) {
      int[] codes = new int[size];
      int at = 0;
      for (ColumnVector part : parts) {
        if (((BytesColumn) part).dictionary() == dictionary) {
          System.arraycopy(((BytesColumn) part).codes(), 0, codes, at, part.size());
        }
        at += part.size();
      }
      return BytesColumn.pinned(type, dictionary, codes, nulls, size);
    }
    long total = 0;
    for (ColumnVector part : parts) {
      total += ((BytesColumn) part).byteCount();
    }
    byte[] bytes = new byte[limited(total)];
    int[] out = new int[size + 1];
    int row = 0;
    for (ColumnVector part : parts) {
      ((BytesColumn) part).copy(bytes, out, row);
      row += part.size();
    }
    return new BytesColumn(type, bytes, out, nulls, size);
  }

  private static ColumnVector concatArrays(
      DataType type, ColumnVector[] parts, long @Nullable [] nulls, int size) {
    ColumnVector[] elements = new ColumnVector[parts.length];
    int[] out = new int[size + 1];
    int row = 0;
    long total = 0;
    for (int p = 0; p < parts.length; p++) {
      ArrayColumn column = (ArrayColumn) parts[p];
      int[] offsets = column.offsets();
      int count = offsets[column.size()] - offsets[0];
      int[] positions = new int[count];
      for (int i = 0; i < count; i++) {
        positions[i] = offsets[0] + i;
      }
      elements[p] = column.elements().gather(positions, count);
      for (int i = 0; i < column.size(); i++) {
        out[row + i + 1] = Math.toIntExact(total) + offsets[i + 1] - offsets[0];
      }
      row += column.size();
      total += count;
    }
    DataType component = Objects.requireNonNull(type.component());
    return new ArrayColumn(type, concat(component, elements, limited(total)), out, nulls, size);
  }

  static long @Nullable [] concatNulls(ColumnVector[] parts, int size) {
    long[] out = null;
    int at = 0;
    for (ColumnVector part : parts) {
      long[] nulls = part.nulls();
      for (int row = 0; nulls != null && row < part.size(); row += Long.SIZE) {
        long bits = nulls[row >> 6] & -1L >>> Math.max(0, row + Long.SIZE - part.size());
        if (bits != 0) {
          out = out == null ? new long[NullBits.words(size)] : out;
          setBits(out, at + row, bits);
        }
      }
      at += part.size();
    }
    return out;
  }

  /** Sets the bits of a word in a bitmap from a row on. */
  private static void setBits(long[] bitmap, int row, long bits) {
    bitmap[row >> 6] |= bits << row;
    long beyond = (row & 63) == 0 ? 0 : bits >>> -row;
    if (beyond != 0) {
      bitmap[(row >> 6) + 1] |= beyond;
    }
  }

  private static int limited(long count) {
    if (count > Integer.MAX_VALUE - 16) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "an operator would hold " + count + " values of one column in memory, the limit is 2^31");
    }
    return (int) count;
  }

  /** Bytes that a batch holds, its columns taken as dense. */
  public static long sizeBytes(Batch batch) {
    long bytes = 0;
    for (int i = 0; i < batch.width(); i++) {
      bytes += sizeBytes(batch.column(i));
    }
    return bytes;
  }

  /** Bytes that a column holds. */
  public static long sizeBytes(ColumnVector column) {
    long size = column.size();
    return size / 8
        + switch (column) {
          case LongColumn c -> size * 8;
          case DoubleColumn c -> size * 8;
          case BytesColumn c -> size * 4 + c.byteCount();
          case VectorColumn c -> size * c.dimension() * 4;
          case ArrayColumn c -> size * 4 + sizeBytes(c.elements());
        };
  }
}
