package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.type.DataType;

/** A vector index as the statement's transaction sees it, to ask how well it answers. */
public interface VectorIndexProbe {

  /** The type of the vectors that it holds. */
  DataType vectorType();

  /**
   * The share of the {@code count} nearest rows that the index finds at its own target accuracy; 1
   * where there are no rows. Ranks every vector: O(rows * dimension).
   */
  double recall(float[] query, int count);
}
