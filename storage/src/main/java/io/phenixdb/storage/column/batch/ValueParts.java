package io.phenixdb.storage.column.batch;

/** Byte strings that are held in parts, and are only put together on demand. Immutable. */
public interface ValueParts {

  /** The values. */
  BytesColumn assembled();

  /** As {@link ColumnVector#gather}. */
  ValueParts gather(int[] positions, int count);

  /** An upper bound of the lengths of the values, in bytes. */
  int maxLength();
}
