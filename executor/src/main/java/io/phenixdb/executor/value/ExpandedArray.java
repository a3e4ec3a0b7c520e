package io.phenixdb.executor.value;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An array whose elements are assigned one by one, each in constant time. */
public final class ExpandedArray extends ExpandedValue {
  private final List<@Nullable Object> elements;

  public ExpandedArray(@Nullable Object[] initial) {
    elements = new ArrayList<>(Arrays.asList(initial));
  }

  @Override
  Object copy() {
    return elements.toArray();
  }

  /** The elements of an array in either form, without a copy; null for NULL. */
  public static @Nullable List<@Nullable Object> elementsOf(@Nullable Object value) {
    if (value instanceof ExpandedArray array) {
      return array.elements;
    }
    return value == null ? null : Arrays.<@Nullable Object>asList((Object[]) value);
  }

  /** In PostgreSQL, the first assignment to an empty array sets its lower bound. */
  public static void requireLowerBoundOne(int length, long position) {
    if (length == 0 && position > 1) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "an array cannot start at position %s; assign position 1 of the empty array first"
              .formatted(position));
    }
  }

  /** Assigns the element at an index from 0, and fills a gap before it with NULLs. */
  public void set(int index, @Nullable Object element) {
    requireLowerBoundOne(elements.size(), index + 1L);
    while (elements.size() <= index) {
      elements.add(null);
    }
    elements.set(index, element);
    changed();
  }

  /** Appends an element. */
  public void add(@Nullable Object element) {
    elements.add(element);
    changed();
  }
}
