package io.phenixdb.executor.function;

import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import io.phenixdb.storage.column.type.DataType;

/** A function that declares and computes itself. Each is a constant in the enum of its subject. */
public interface ComputedFunction extends LibraryFunction {

  /** The computation of a call whose result has a type. */
  RowFunction.Factory rows(DataType type);
}
