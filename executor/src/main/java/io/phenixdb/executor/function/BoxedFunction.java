package io.phenixdb.executor.function;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A function that returns an object for each row, for those whose speed is not bound by that. */
@FunctionalInterface
public interface BoxedFunction {
  /**
   * The result: null, a Boolean, an Integer, a String, a List of such elements of an array, or a
   * value in the layout of the result's type.
   */
  @Nullable Object apply(Arguments args, int row);

  /** The same as a function that appends its results. */
  default RowFunction.Factory appending() {
    return args -> (row, out) -> append(out, apply(args, row));
  }

  private static void append(ColumnBuilder out, @Nullable Object value) {
    switch (value) {
      case byte[] bytes -> out.appendBytes(bytes, 0, bytes.length);
      case Long number -> out.appendLong(number);
      case Boolean flag -> out.appendLong(flag ? 1 : 0);
      case Integer number -> out.appendLong(number);
      case String text -> out.appendString(text);
      case List<?> elements -> {
        for (Object element : elements) {
          append(out.elements(), element);
        }
        out.endArray();
      }
      case null, default -> BoxedValues.append(out, value);
    }
  }
}
