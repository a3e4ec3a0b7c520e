package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The centroids of a node's children in groups of 16, component-major, so that one pass computes 16
 * distances. They are transposed on first use, because long vectors are mostly routed by {@link
 * ChildCodes}. Thread-safe: threads that race compute equal arrays.
 */
final class TransposedCentroids {
  private static final int LANES = VectorKernels.CENTROIDS;

  private final float[][] centroids;
  private volatile float @Nullable [][] groups;

  TransposedCentroids(float[][] centroids) {
    this.centroids = centroids;
  }

  /** Each group is a {@code float[dimension * 16]}; lanes without a child lie far away. */
  float[][] groups() {
    float[][] known = groups;
    if (known == null) {
      known = transpose();
      groups = known;
    }
    return known;
  }

  private float[][] transpose() {
    int dimension = centroids[0].length;
    float[][] transposed = new float[Math.ceilDiv(centroids.length, LANES)][dimension * LANES];
    Arrays.fill(transposed[transposed.length - 1], InnerNode.FAR);
    for (int child = 0; child < centroids.length; child++) {
      for (int i = 0; i < dimension; i++) {
        transposed[child / LANES][i * LANES + child % LANES] = centroids[child][i];
      }
    }
    return transposed;
  }

  /** Bytes of the heap once they are transposed. */
  long memoryBytes() {
    return (long) Math.ceilDiv(centroids.length, LANES) * LANES * centroids[0].length * Float.BYTES;
  }
}
