package io.phenixdb.planner.catalog.builtin;

/** A function that is declared and implemented in one file of a {@link FunctionLibrary}. */
public non-sealed interface LibraryFunction extends ExtendedFunction {
  /** Whether it returns its first argument, an array, in the order of its collation. */
  default boolean sortsFirstArgument() {
    return false;
  }

  /**
   * Whether the session's time zone can matter if it takes or returns a timestamp with time zone.
   */
  default boolean mayUseTimeZone() {
    return true;
  }
}
