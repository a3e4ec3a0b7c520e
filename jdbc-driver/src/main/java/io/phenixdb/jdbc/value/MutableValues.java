package io.phenixdb.jdbc.value;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Copies values that the caller may change after handing them to the driver. Stateless. */
public final class MutableValues {
  private MutableValues() {}

  /**
   * A deep copy of a date, a calendar or an array, a list for a collection, or the value itself.
   */
  public static @Nullable Object copy(@Nullable Object value) {
    if (value instanceof java.util.Date date) {
      return date.clone();
    }
    if (value instanceof Calendar calendar) {
      return calendar.clone();
    }
    if (value instanceof Collection<?> elements) {
      return Arrays.asList(copyAll(elements.toArray()));
    }
    if (value instanceof Object[] elements) {
      return copyAll(elements);
    }
    if (value == null || !value.getClass().isArray()) {
      return value;
    }
    int length = Array.getLength(value);
    Object copy = Array.newInstance(value.getClass().componentType(), length);
    System.arraycopy(value, 0, copy, 0, length);
    return copy;
  }

  /** An array of copies. It has the same class, unless that is an array of collections. */
  public static @Nullable Object[] copyAll(@Nullable Object[] elements) {
    @Nullable Object[] copies = elements.clone();
    for (int i = 0; i < copies.length; i++) {
      Object copy = copy(elements[i]);
      if (copy != null && !copies.getClass().componentType().isInstance(copy)) {
        copies = Arrays.copyOf(copies, copies.length, Object[].class);
      }
      copies[i] = copy;
    }
    return copies;
  }
}
