package io.phenixdb.storage.column.batch;

import java.util.Arrays;

/** Whether stored values are the same, bit by bit; two NULLs are. Stateless. */
public final class SameValues {
  private SameValues() {}

  /** Compares a row of two columns of the same layout. */
  public static boolean at(ColumnVector left, ColumnVector right, int row) {
    return at(left, row, right, row);
  }

  /** Compares a row of one column with a row of another one of the same layout. */
  public static boolean at(ColumnVector left, int row, ColumnVector right, int other) {
    if (left.isNull(row) || right.isNull(other)) {
      return left.isNull(row) == right.isNull(other);
    }
    return switch (left) {
      case LongColumn longs -> longs.get(row) == ((LongColumn) right).get(other);
      case DoubleColumn doubles ->
          Double.doubleToRawLongBits(doubles.values()[row])
              == Double.doubleToRawLongBits(((DoubleColumn) right).values()[other]);
      case BytesColumn bytes -> {
        BytesColumn others = (BytesColumn) right;
        yield Arrays.equals(
            bytes.bytes(),
            bytes.start(row),
            bytes.start(row) + bytes.length(row),
            others.bytes(),
            others.start(other),
            others.start(other) + others.length(other));
      }
      case VectorColumn vectors -> {
        int size = vectors.dimension();
        yield Arrays.equals(
            vectors.values(),
            row * size,
            (row + 1) * size,
            ((VectorColumn) right).values(),
            other * size,
            (other + 1) * size);
      }
      case ArrayColumn arrays -> elementsAreSame(arrays, row, (ArrayColumn) right, other);
    };
  }

  private static boolean elementsAreSame(ArrayColumn left, int row, ArrayColumn right, int other) {
    int from = left.offsets()[row];
    int otherFrom = right.offsets()[other];
    int count = left.offsets()[row + 1] - from;
    if (right.offsets()[other + 1] - otherFrom != count) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (!at(left.elements(), from + i, right.elements(), otherFrom + i)) {
        return false;
      }
    }
    return true;
  }
}
