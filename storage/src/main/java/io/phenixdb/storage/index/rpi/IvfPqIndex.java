package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorIndex;

/**
 * IVF_PQ: inverted lists of product-quantized residuals, ranked exactly in the end. The lists are
 * the leaves of a tree as {@link RpiIndex} has it, which finds the nearest centroids, splits lists
 * that grow and serves searches meanwhile; only the codes are other ones ({@link ProductCodec}).
 * Stateless.
 */
public final class IvfPqIndex {
  private IvfPqIndex() {}

  /**
   * An empty index: this one where space can be partitioned for the distance, the exact scan for
   * others and beyond 8,192 dimensions.
   */
  public static VectorIndex create(
      int dimension, Distance distance, IvfPqOptions options, Accelerators accelerators) {
    return RpiIndex.create(dimension, distance, options.method(), accelerators);
  }
}
