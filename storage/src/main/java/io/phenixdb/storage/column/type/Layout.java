package io.phenixdb.storage.column.type;

/** The physical layout of a type in a column vector; see {@link TypeKind}. */
public enum Layout {
  LONG,
  DOUBLE,
  BYTES,
  VECTOR,
  ARRAY
}
