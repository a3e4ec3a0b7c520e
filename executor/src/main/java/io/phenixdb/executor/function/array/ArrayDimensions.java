package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The dimensions of arrays; an empty array has none. The inner dimensions are those of the first
 * element.
 */
final class ArrayDimensions {
  private ArrayDimensions() {}

  static RowFunction length(Arguments args) {
    return (row, out) -> {
      List<Integer> lengths = lengths(args, row);
      long dimension = args.longAt(1, row);
      if (dimension < 1 || dimension > lengths.size()) {
        out.appendNull();
      } else {
        out.appendLong(lengths.get((int) dimension - 1));
      }
    };
  }

  static RowFunction count(Arguments args) {
    return (row, out) -> {
      int count = lengths(args, row).size();
      if (count == 0) {
        out.appendNull();
      } else {
        out.appendLong(count);
      }
    };
  }

  /** The positions of a dimension's elements; none for a dimension that the array lacks. */
  static RowFunction subscripts(Arguments args) {
    return (row, out) -> {
      List<Integer> lengths = lengths(args, row);
      long dimension = args.longAt(1, row);
      boolean reverse = args.count() > 2 && args.longAt(2, row) != 0;
      long first = args.count() > 3 ? args.longAt(3, row) : 1;
      int count =
          dimension < 1 || dimension > lengths.size() ? 0 : lengths.get((int) dimension - 1);
      for (int i = 0; i < count; i++) {
        out.elements().appendLong(first + (reverse ? count - 1 - i : i));
      }
      out.endArray();
    };
  }

  static RowFunction bounds(Arguments args) {
    return (row, out) -> {
      StringBuilder text = new StringBuilder();
      lengths(args, row).forEach(length -> text.append("[1:").append(length).append(']'));
      if (text.isEmpty()) {
        out.appendNull();
      } else {
        out.appendString(text.toString());
      }
    };
  }

  private static List<Integer> lengths(Arguments args, int row) {
    List<Integer> lengths = new ArrayList<>();
    ArrayColumn arrays = args.arrays(0);
    int at = args.position(0, row);
    while (!arrays.isNull(at) && arrays.offsets()[at + 1] > arrays.offsets()[at]) {
      lengths.add(arrays.offsets()[at + 1] - arrays.offsets()[at]);
      if (!(arrays.elements() instanceof ArrayColumn inner)) {
        break;
      }
      at = arrays.offsets()[at];
      arrays = inner;
    }
    return lengths;
  }

  /** Arguments: array, dimension. Every dimension starts at 1. */
  static RowFunction lowerBound(Arguments args) {
    return (row, out) -> {
      long dimension = args.longAt(1, row);
      if (dimension < 1 || dimension > lengths(args, row).size()) {
        out.appendNull();
      } else {
        out.appendLong(1);
      }
    };
  }

  /** Arguments: array, the number of elements to remove from the end of its first dimension. */
  static RowFunction trim(Arguments args) {
    ArrayColumn arrays = args.arrays(0);
    return (row, out) -> {
      int start = arrays.offsets()[args.position(0, row)];
      int end = arrays.offsets()[args.position(0, row) + 1];
      int removed = args.intAt(1, row);
      if (removed < 0 || removed > end - start) {
        throw new DatabaseException(
            SqlState.ARRAY_ELEMENT_ERROR,
            "the number of elements to trim must be between 0 and " + (end - start));
      }
      for (int i = start; i < end - removed; i++) {
        out.elements().appendFrom(arrays.elements(), i);
      }
      out.endArray();
    };
  }

  /** Arguments: element, an array with the length of the result. */
  static RowFunction fill(Arguments args) {
    return (row, out) -> {
      for (int i = filledLength(args, row); i > 0; i--) {
        if (args.isNull(0, row)) {
          out.elements().appendNull();
        } else {
          out.elements().appendFrom(args.column(0), args.position(0, row));
        }
      }
      out.endArray();
    };
  }

  private static int filledLength(Arguments args, int row) {
    ArrayElements lengths = args.isNull(1, row) ? null : ArrayElements.of(args, 1, row);
    if (lengths == null || (lengths.count() > 0 && lengths.column().isNull(lengths.start()))) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the length of array_fill is NULL");
    }
    if (lengths.count() > 1) {
      throw Errors.notSupported(
          "array_fill of several dimensions is not supported; nest its calls");
    }
    long length = lengths.count() == 0 ? 0 : ((LongColumn) lengths.column()).get(lengths.start());
    if (length < 0) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "an array cannot have " + length + " elements");
    }
    HeapLimits.requireFew(length, "elements in the array");
    return (int) length;
  }

  /** Arguments: array, first position, last position [, dimension]. */
  static RowFunction slice(Arguments args) {
    return (row, out) -> {
      Slice slice =
          new Slice(
              args.longAt(1, row), args.longAt(2, row), args.count() > 3 ? args.intAt(3, row) : 1);
      List<Integer> lengths = lengths(args, row);
      if (slice.dimension() > lengths.size()
          || Math.max(slice.first(), 1)
              > Math.min(slice.last(), lengths.get(slice.dimension() - 1))) {
        out.endArray();
      } else {
        slice.append(args.arrays(0), args.position(0, row), 1, out);
      }
    };
  }

  private record Slice(long first, long last, int dimension) {

    void append(ArrayColumn arrays, int array, int level, ColumnBuilder out) {
      int start = arrays.offsets()[array];
      int length = arrays.offsets()[array + 1] - start;
      long end = level == dimension ? Math.min(last, length) : length;
      for (long i = level == dimension ? Math.max(first, 1) : 1; i <= end; i++) {
        int element = start + (int) i - 1;
        if (level < dimension && !arrays.elements().isNull(element)) {
          append((ArrayColumn) arrays.elements(), element, level + 1, out.elements());
        } else {
          out.elements().appendFrom(arrays.elements(), element);
        }
      }
      out.endArray();
    }
  }

  static RowFunction merged(Arguments args) {
    return (row, out) -> {
      Object[] elements =
          Arrays.stream((Object[]) Objects.requireNonNull(args.boxed(0, row)))
              .filter(Objects::nonNull)
              .flatMap(inner -> Arrays.stream((Object[]) inner))
              .toArray();
      BoxedValues.append(out, elements.length == 0 ? null : elements);
    };
  }

  static RowFunction flattened(Arguments args) {
    return (row, out) -> {
      appendLeaves(args.arrays(0), args.position(0, row), out.elements());
      out.endArray();
    };
  }

  private static void appendLeaves(ArrayColumn arrays, int array, ColumnBuilder out) {
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      if (!(arrays.elements() instanceof ArrayColumn inner)) {
        out.appendFrom(arrays.elements(), i);
      } else if (!inner.isNull(i)) {
        appendLeaves(inner, i, out);
      }
    }
  }
}
