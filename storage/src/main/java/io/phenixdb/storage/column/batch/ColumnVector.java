package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of one column for the rows of a batch: dense, typed, immutable once it is shared.
 *
 * <p>A null row has its bit set in the null bitmap; what the value array holds there is unspecified
 * (but present). Columns may be shared between threads and batches, so only a column's creator may
 * write to it.
 */
public abstract sealed class ColumnVector
    permits LongColumn, DoubleColumn, BytesColumn, VectorColumn, ArrayColumn {
  final DataType type;
  final long @Nullable [] nulls;
  final int size;

  ColumnVector(DataType type, long @Nullable [] nulls, int size) {
    this.type = type;
    this.nulls = nulls;
    this.size = size;
  }

  /**
   * The type of the values; it decides which implementation this is (see {@link DataType#layout}).
   */
  public final DataType type() {
    return type;
  }

  /** Number of rows. */
  public final int size() {
    return size;
  }

  /**
   * The null bitmap, bit {@code row & 63} of word {@code row >> 6}; {@code null} when no row is
   * null.
   */
  public final long @Nullable [] nulls() {
    return nulls;
  }

  /** Whether the value of a row is NULL. */
  public final boolean isNull(int row) {
    return nulls != null && (nulls[row >> 6] & (1L << row)) != 0;
  }

  /** Whether any row may be null; false is a promise. */
  public final boolean mayHaveNulls() {
    return nulls() != null;
  }

  /**
   * The rows at the given positions, in that order, as a new column.
   *
   * @param positions row positions, each below {@link #size}; a negative position yields NULL
   * @param count how many of them to take
   */
  public abstract ColumnVector gather(int[] positions, int count);

  /** The same values under another type of the same layout. Nothing is copied. */
  public final ColumnVector as(DataType other) {
    if (type().equals(other)) {
      return this;
    }
    return switch (this) {
      case LongColumn longs -> new LongColumn(other, longs.values(), nulls(), size());
      case DoubleColumn doubles -> new DoubleColumn(other, doubles.values(), nulls(), size());
      case BytesColumn bytes -> bytes.withType(other);
      case VectorColumn vectors -> new VectorColumn(other, vectors.values(), nulls(), size());
      case ArrayColumn arrays ->
          new ArrayColumn(
              other,
              arrays.elements().as(Objects.requireNonNull(other.component())),
              arrays.offsets(),
              nulls(),
              size());
    };
  }
}
