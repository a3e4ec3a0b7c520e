package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.proximity.GraphOnlyIndex;
import io.phenixdb.storage.index.proximity.GraphOptions;
import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorIndex;

/**
 * {@code USING HNSW}: the proximity graph with pgvector's options. Where a tree can partition the
 * vectors, it orders the graph's nodes and answers the searches for which it is faster.
 */
public final class HnswIndex {
  private HnswIndex() {}

  /** An empty index. */
  public static VectorIndex create(
      int dimension, Distance distance, GraphOptions options, Accelerators accelerators) {
    return RpiIndex.serves(dimension, distance)
        ? RpiIndex.create(dimension, distance, RpiOptions.with(options), accelerators)
        : new GraphOnlyIndex(dimension, distance, options, accelerators);
  }
}
