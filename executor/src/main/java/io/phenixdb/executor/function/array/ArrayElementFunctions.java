package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.ExpandedArray;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Functions that look for elements of arrays or change them; an element equals another when both
 * are NULL. None of them is strict.
 */
final class ArrayElementFunctions {
  /** How far behind the end of an array an element may be set. */
  private static final int MOST_ADDED = 1_000_000;

  private ArrayElementFunctions() {}

  private static ValueOrder order(ArrayColumn arrays) {
    return ValueOrder.of(Objects.requireNonNull(arrays.type().component()));
  }

  static int start(Arguments args, int argument, int row) {
    return args.arrays(argument).offsets()[args.position(argument, row)];
  }

  private static int end(Arguments args, int argument, int row) {
    return args.arrays(argument).offsets()[args.position(argument, row) + 1];
  }

  private static boolean equal(
      ValueOrder order, ColumnVector left, int leftRow, ColumnVector right, int rightRow) {
    boolean leftNull = left.isNull(leftRow);
    boolean rightNull = right.isNull(rightRow);
    return leftNull || rightNull
        ? leftNull && rightNull
        : order.compare(left, leftRow, right, rightRow) == 0;
  }

  static void position(Arguments args, int row, ColumnBuilder out) {
    if (!args.isNull(0, row)) {
      ArrayColumn arrays = args.arrays(0);
      ValueOrder order = order(arrays);
      int start = start(args, 0, row);
      boolean hasStart = args.count() > 2 && !args.isNull(2, row);
      // PostgreSQL checks the start only if the array may have the value.
      if (args.count() > 2
          && !hasStart
          && IntStream.range(start, end(args, 0, row))
              .anyMatch(i -> !args.isNull(1, row) || arrays.elements().isNull(i))) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "the start of the search in an array is NULL");
      }
      int skipped =
          hasStart ? Math.clamp(args.longAt(2, row) - 1, 0, end(args, 0, row) - start) : 0;
      for (int i = start + skipped; i < end(args, 0, row); i++) {
        if (equal(order, arrays.elements(), i, args.column(1), args.position(1, row))) {
          out.appendLong(i - start + 1L);
          return;
        }
      }
    }
    out.appendNull();
  }

  static void positions(Arguments args, int row, ColumnBuilder out) {
    if (args.isNull(0, row)) {
      out.appendNull();
      return;
    }
    ArrayColumn arrays = args.arrays(0);
    ValueOrder order = order(arrays);
    int start = start(args, 0, row);
    for (int i = start; i < end(args, 0, row); i++) {
      if (equal(order, arrays.elements(), i, args.column(1), args.position(1, row))) {
        out.elements().appendLong(i - start + 1L);
      }
    }
    out.endArray();
  }

  /** An array with another element at a position, behind its end too. */
  static void set(Arguments args, int row, ColumnBuilder out) {
    if (args.isNull(1, row)) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the position in an array that is set is NULL");
    }
    boolean missing = args.isNull(0, row);
    int start = missing ? 0 : start(args, 0, row);
    int length = missing ? 0 : end(args, 0, row) - start;
    long position = args.longAt(1, row);
    ExpandedArray.requireLowerBoundOne(length, position);
    if (position < 1 || position > length + (long) MOST_ADDED) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR,
          "position " + position + " cannot be set in an array of " + length + " elements");
    }
    for (int i = 1; i <= Math.max(length, position); i++) {
      if (i == position) {
        appendElement(args, 2, row, out);
      } else if (i > length) {
        out.elements().appendNull();
      } else {
        out.elements().appendFrom(args.arrays(0).elements(), start + i - 1);
      }
    }
    out.endArray();
  }

  /** An array with one element more, at its end or beginning. */
  static void extended(Arguments args, int row, int array, ColumnBuilder out) {
    int element = 1 - array;
    if (array == 1) {
      appendElement(args, element, row, out);
    }
    if (!args.isNull(array, row)) {
      ColumnVector elements = args.arrays(array).elements();
      for (int i = start(args, array, row); i < end(args, array, row); i++) {
        out.elements().appendFrom(elements, i);
      }
    }
    if (array == 0) {
      appendElement(args, element, row, out);
    }
    out.endArray();
  }

  private static void appendElement(Arguments args, int argument, int row, ColumnBuilder out) {
    if (args.isNull(argument, row)) {
      out.elements().appendNull();
    } else {
      out.elements().appendFrom(args.column(argument), args.position(argument, row));
    }
  }

  static void replaced(Arguments args, int row, boolean other, ColumnBuilder out) {
    if (args.isNull(0, row)) {
      out.appendNull();
      return;
    }
    ArrayColumn arrays = args.arrays(0);
    ValueOrder order = order(arrays);
    for (int i = start(args, 0, row); i < end(args, 0, row); i++) {
      if (!equal(order, arrays.elements(), i, args.column(1), args.position(1, row))) {
        out.elements().appendFrom(arrays.elements(), i);
      } else if (other) {
        appendElement(args, 2, row, out);
      }
    }
    out.endArray();
  }

  /** Whether each element of the second array is in the first; NULL is in none. */
  static boolean containsAll(Arguments args, int row) {
    for (int i = start(args, 1, row); i < end(args, 1, row); i++) {
      if (!contains(args, row, i)) {
        return false;
      }
    }
    return true;
  }

  static boolean overlap(Arguments args, int row) {
    for (int i = start(args, 1, row); i < end(args, 1, row); i++) {
      if (contains(args, row, i)) {
        return true;
      }
    }
    return false;
  }

  private static boolean contains(Arguments args, int row, int element) {
    ArrayColumn arrays = args.arrays(0);
    ColumnVector wanted = args.arrays(1).elements();
    if (wanted.isNull(element)) {
      return false;
    }
    ValueOrder order = order(arrays);
    for (int i = start(args, 0, row); i < end(args, 0, row); i++) {
      if (!arrays.elements().isNull(i)
          && order.compare(arrays.elements(), i, wanted, element) == 0) {
        return true;
      }
    }
    return false;
  }

  /** An array with other elements between two positions. The largest INTEGER stands for its end. */
  static void setSlice(Arguments args, int row, ColumnBuilder out) {
    if (args.isNull(1, row) || args.isNull(2, row)) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "a bound of the slice that is set is NULL");
    }
    boolean missing = args.isNull(0, row);
    if (args.isNull(3, row)) {
      appendOwn(args, row, out);
      return;
    }
    int start = missing ? 0 : start(args, 0, row);
    int length = missing ? 0 : end(args, 0, row) - start;
    long first = args.longAt(1, row);
    long last = args.longAt(2, row) == Integer.MAX_VALUE ? length : args.longAt(2, row);
    ExpandedArray.requireLowerBoundOne(length, first);
    int source = start(args, 3, row);
    int given = end(args, 3, row) - source;
    if (first < 1 || last < first || first > length + (long) MOST_ADDED || last - first >= given) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR,
          "the slice [%s:%s] of an array of %s elements cannot be set to %s elements"
              .formatted(first, last, length, given));
    }
    for (int i = 1; i <= Math.max(length, last); i++) {
      if (i >= first && i <= last) {
        out.elements().appendFrom(args.arrays(3).elements(), source + i - (int) first);
      } else if (i > length) {
        out.elements().appendNull();
      } else {
        out.elements().appendFrom(args.arrays(0).elements(), start + i - 1);
      }
    }
    out.endArray();
  }

  private static void appendOwn(Arguments args, int row, ColumnBuilder out) {
    if (args.isNull(0, row)) {
      out.appendNull();
    } else {
      out.appendFrom(args.column(0), args.position(0, row));
    }
  }
}
