package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;

import io.phenixdb.storage.column.type.DataType;

/** The terms of an inverted index over sparse vectors. */
public enum SparseFunction implements ExtendedFunction {
  /** One term for each component, with its value, and one for each norm. */
  SPARSE_TERMS(takes(DataType.SPARSEVEC).gives(DataType.array(DataType.BIGINT)).hidden());

  private final Declaration declaration;

  SparseFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
