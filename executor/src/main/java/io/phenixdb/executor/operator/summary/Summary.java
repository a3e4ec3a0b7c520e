package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteWriter;

/**
 * The aggregate state that summarizes the values of a group. Its bytes do not depend on the order
 * in which values and other summaries came. Confined to one thread.
 */
public sealed interface Summary
    permits PercentileSketch, DistinctSketch, WeightedPoints, CounterPoints, StatePoints, Spans {

  /** What its bytes are. */
  SummaryKind kind();

  /** Adds what another summary of the same class has seen, which stays as it is. */
  void merge(Summary other);

  /** Writes what follows kind and version; more may be added afterwards. */
  void write(ByteWriter out);

  /** Bytes held in memory. */
  long sizeBytes();
}
