package io.phenixdb.planner.catalog.builtin;

import java.util.List;

/**
 * A service through which the executor declares functions. Only functions that the planner refers
 * to in its own code need a constant in this package.
 */
public interface FunctionLibrary {

  /** Its functions. Of overloads that fit a call equally well, the earlier one is chosen. */
  List<LibraryFunction> functions();
}
