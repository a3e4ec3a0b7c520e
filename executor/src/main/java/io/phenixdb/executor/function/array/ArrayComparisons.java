package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Compares a value with the elements of an array. */
final class ArrayComparisons {
  private ArrayComparisons() {}

  /**
   * {@code value op ANY (array)} and {@code value op ALL (array)} in three-valued logic. Arguments:
   * array, value [, the operator's symbol, whether it is ALL]; without those it is {@code = ANY}.
   */
  static RowFunction quantified(Arguments args) {
    if (!(args.column(0) instanceof ArrayColumn arrays)) {
      return (row, out) -> out.appendNull();
    }
    ValueOrder order = ValueOrder.of(Objects.requireNonNull(arrays.type().component()));
    IntPredicate holds = operator(args.count() > 2 ? args.string(2, 0) : "=");
    boolean all = args.count() > 2 && args.longAt(3, 0) != 0;
    if (!all
        && args.count() > 2
        && args.string(2, 0).equals("=")
        && isOneSortedArray(arrays, order)) {
      return searched(args, arrays, order);
    }
    return (row, out) -> {
      int array = args.position(0, row);
      boolean unknown = arrays.isNull(array);
      int end = unknown ? 0 : arrays.offsets()[array + 1];
      boolean noValue = args.isNull(1, row);
      for (int i = arrays.offsets()[array]; i < end; i++) {
        if (noValue || arrays.elements().isNull(i)) {
          unknown = true;
        } else if (holds.test(
                order.compare(args.column(1), args.position(1, row), arrays.elements(), i))
            != all) {
          out.appendLong(all ? 0 : 1);
          return;
        }
      }
      if (unknown) {
        out.appendNull();
      } else {
        out.appendLong(all ? 1 : 0);
      }
    };
  }

  /** Whether all rows have the same array, which is not empty and ascends with its NULLs last. */
  private static boolean isOneSortedArray(ArrayColumn arrays, ValueOrder order) {
    if (arrays.size() != 1 || arrays.isNull(0) || arrays.offsets()[0] == arrays.offsets()[1]) {
      return false;
    }
    ColumnVector elements = arrays.elements();
    return IntStream.range(arrays.offsets()[0] + 1, arrays.offsets()[1])
        .allMatch(i ->
            elements.isNull(i)
                || (!elements.isNull(i - 1) && order.compare(elements, i - 1, elements, i) <= 0));
  }

  /** {@code = ANY} by a binary search of such an array. */
  private static RowFunction searched(Arguments args, ArrayColumn arrays, ValueOrder order) {
    ColumnVector elements = arrays.elements();
    return (row, out) -> {
      int low = arrays.offsets()[0];
      int high = args.isNull(1, row) ? low : arrays.offsets()[1];
      while (low < high) {
        int middle = (low + high) >>> 1;
        int side =
            elements.isNull(middle)
                ? -1
                : order.compare(args.column(1), args.position(1, row), elements, middle);
        if (side == 0) {
          out.appendLong(1);
          return;
        }
        if (side < 0) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      if (args.isNull(1, row) || elements.isNull(arrays.offsets()[1] - 1)) {
        out.appendNull();
      } else {
        out.appendLong(0);
      }
    };
  }

  private static IntPredicate operator(String symbol) {
    return switch (symbol) {
      case "=" -> order -> order == 0;
      case "<>" -> order -> order != 0;
      case "<" -> order -> order < 0;
      case "<=" -> order -> order <= 0;
      case ">" -> order -> order > 0;
      case ">=" -> order -> order >= 0;
      default -> throw Errors.invalidArgument(symbol + " is no comparison operator");
    };
  }

  /** Arguments: value, sorted thresholds; how many of them are not above the value. */
  static RowFunction bucket(Arguments args) {
    ArrayColumn arrays = args.arrays(1);
    ValueOrder order = ValueOrder.of(Objects.requireNonNull(arrays.type().component()));
    return (row, out) -> {
      int array = args.position(1, row);
      int bucket = 0;
      for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
        if (arrays.elements().isNull(i)) {
          throw new DatabaseException(
              SqlState.NULL_VALUE_NOT_ALLOWED, "a threshold of width_bucket is NULL");
        }
        bucket +=
            order.compare(arrays.elements(), i, args.column(0), args.position(0, row)) <= 0 ? 1 : 0;
      }
      out.appendLong(bucket);
    };
  }
}
