package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An assignment to a slice of several dimensions, in one row. It creates an array but does not
 * extend one.
 */
record ArrayBlock(Arguments args, int row, Iterator<@Nullable Object> source) {
  private static final int FIRST_BOUND = 2;

  static RowFunction set(Arguments args) {
    return (row, out) -> {
      Object old = args.boxed(0, row);
      BoxedValues.append(
          out,
          args.boxed(1, row) instanceof Object[] elements
              ? new ArrayBlock(args, row, Arrays.<@Nullable Object>asList(elements).iterator())
                  .assigned(old, FIRST_BOUND)
              : old);
    };
  }

  /**
   * The new value of an array or element; {@code bound} is the argument with its first position.
   */
  private @Nullable Object assigned(@Nullable Object old, int bound) {
    if (bound == args.count()) {
      if (!source.hasNext()) {
        throw new DatabaseException(
            SqlState.ARRAY_ELEMENT_ERROR, "the assigned array has fewer elements than the slice");
      }
      return source.next();
    }
    if (args.isNull(bound, row) || args.isNull(bound + 1, row)) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "a bound of the slice that is set is NULL");
    }
    List<@Nullable Object> elements = new ArrayList<>();
    if (old instanceof Object[] array) {
      elements.addAll(Arrays.asList(array));
    }
    int length = elements.size();
    int first = args.intAt(bound, row);
    int last =
        args.intAt(bound + 1, row) == Integer.MAX_VALUE ? length : args.intAt(bound + 1, row);
    if (first < 1 || last < first || (length == 0 ? first > 1 : last > length)) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR,
          "the slice [%s:%s] is outside of a dimension of %s elements"
              .formatted(first, last, length));
    }
    for (int i = first - 1; i < last; i++) {
      if (length == 0) {
        elements.add(null);
      }
      elements.set(i, assigned(elements.get(i), bound + 2));
    }
    return elements.toArray();
  }
}
