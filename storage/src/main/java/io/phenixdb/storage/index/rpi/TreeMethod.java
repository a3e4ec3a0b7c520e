package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.GraphBudget;
import io.phenixdb.storage.index.proximity.GraphOptions;
import io.phenixdb.storage.index.vector.StructureReader;
import java.util.function.Supplier;

/** The differences between the index methods that use a tree of clusters. Immutable. */
interface TreeMethod {
  /** The tree over this many vectors. */
  TreeShape shape(long vectors);

  /**
   * A codec for a space.
   *
   * @param mean near the middle of the vectors
   * @param residuals row-major differences of a sample of the vectors and their leaves' centroids
   */
  VectorCodec train(int dimension, float[] mean, Supplier<float[]> residuals);

  /** The proximity graph beside the tree; none by default. */
  default GraphOptions graph() {
    return GraphOptions.defaults(new GraphBudget(0));
  }

  /** Reads a codec that {@link VectorCodec#write} has written. */
  VectorCodec read(StructureReader in, int dimension);
}
