package io.phenixdb.executor.value;

import org.jspecify.annotations.Nullable;

/**
 * A value that grows in place. It belongs to one variable of a routine, and may be the parameter of
 * an expression.
 */
public abstract sealed class ExpandedValue permits ExpandedArray, ExpandedText {
  private @Nullable Object snapshot;

  /** A value in the layout of its type, which later assignments do not change. */
  public static @Nullable Object flatten(@Nullable Object value) {
    if (!(value instanceof ExpandedValue expanded)) {
      return value;
    }
    if (expanded.snapshot == null) {
      expanded.snapshot = expanded.copy();
    }
    return expanded.snapshot;
  }

  /** A copy in the layout of its type. */
  abstract Object copy();

  /** Called after each change. */
  final void changed() {
    snapshot = null;
  }
}
