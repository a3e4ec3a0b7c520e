package io.phenixdb.planner.logical.type;

import org.jspecify.annotations.Nullable;

/** The contexts in which a cast is applied implicitly. Each context includes those before it. */
public enum CastContext {
  /** Wherever an operator or function needs it. */
  IMPLICIT,
  /**
   * The same, but only if no overload fits otherwise. PostgreSQL refuses these conversions; earlier
   * releases made them, so statements may rely on them.
   */
  LENIENT,
  /** When a value is stored in a column. */
  ASSIGNMENT,
  /** Only by CAST. */
  EXPLICIT;

  /** Whether a conversion that needs another context happens in this one; null means never. */
  public boolean allows(@Nullable CastContext needed) {
    return needed != null && needed.compareTo(this) <= 0;
  }
}
