package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sizes of rows in bytes, as they count towards the limits of batches, blocks and log records. */
public final class RowSizes {
  /** Values of up to this size are not measured one by one. */
  public static final int SHORT_VALUE_BYTES = 256;

  private RowSizes() {}

  /** Bytes of the values of rows {@code from} to {@code to}, exclusive. */
  public static long bytes(ColumnVector[] columns, int from, int to) {
    long sum = 0;
    for (ColumnVector column : columns) {
      sum += bytes(column, from, to);
    }
    return sum;
  }

  /** Bytes of the values of all rows. */
  public static long bytes(Batch rows) {
    long sum = 0;
    for (int i = 0; i < rows.width(); i++) {
      sum += bytes(rows.column(i), 0, rows.size());
    }
    return sum;
  }

  /** The same for some rows of one column. */
  public static long bytes(ColumnVector column, int from, int to) {
    // Every write calls this several times, and a type switch is slower.
    if (column instanceof BytesColumn bytes) {
      return 4L * (to - from) + bytes.byteCount(from, to);
    }
    if (column instanceof ArrayColumn arrays) {
      return 4L * (to - from)
          + bytes(arrays.elements(), arrays.offsets()[from], arrays.offsets()[to]);
    }
    return (column instanceof VectorColumn vectors ? 4L * vectors.dimension() : 8L) * (to - from);
  }

  /** The size of a column's value by its row. */
  public static IntUnaryOperator valueSizes(ColumnVector column) {
    return row -> (int) bytes(column, row, row + 1);
  }

  /** An upper bound of the size of a column's values. */
  static long maxValueBytes(ColumnVector column) {
    if (column instanceof BytesColumn bytes) {
      return 4L + bytes.maxLength();
    }
    if (!(column instanceof ArrayColumn arrays)) {
      return nominalBytes(column.type());
    }
    int[] offsets = arrays.offsets();
    int longest = 0;
    for (int row = 0; row < arrays.size(); row++) {
      longest = Math.max(longest, offsets[row + 1] - offsets[row]);
    }
    return 4 + longest * maxValueBytes(arrays.elements());
  }

  /** Whether values of a type can be so long that they have to be measured. */
  public static boolean isUnbounded(DataType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR, VARBINARY ->
          type.precision() == DataType.UNBOUNDED || type.precision() > SHORT_VALUE_BYTES;
      case JSON, ARRAY, EXTENDED -> true;
      default -> false;
    };
  }

  /** The size that is assumed for a value that is not measured. */
  public static int nominalBytes(DataType type) {
    return type.kind() == TypeKind.VECTOR ? Float.BYTES * type.precision() : Long.BYTES;
  }

  /**
   * Where the batch ends that starts at a row: it has at least one row, and otherwise at most
   * {@link Batch#TARGET_BYTES}.
   */
  public static int batchEnd(int[] rowSizes, int from) {
    long bytes = rowSizes[from];
    int to = from + 1;
    while (to < rowSizes.length && bytes + rowSizes[to] <= Batch.TARGET_BYTES) {
      bytes += rowSizes[to++];
    }
    return to;
  }

  /**
   * Divides row ids into at least one batch, which may be the given array.
   *
   * @param rowSizes of the first {@code count} ids; null if they fit in one batch
   */
  public static List<long[]> batches(long[] rowIds, int count, int @Nullable [] rowSizes) {
    if (rowSizes == null || count == 0) {
      return List.of(count == rowIds.length ? rowIds : Arrays.copyOf(rowIds, count));
    }
    List<long[]> batches = new ArrayList<>();
    for (int from = 0; from < count; from += batches.getLast().length) {
      batches.add(Arrays.copyOfRange(rowIds, from, batchEnd(rowSizes, from)));
    }
    return batches;
  }
}
