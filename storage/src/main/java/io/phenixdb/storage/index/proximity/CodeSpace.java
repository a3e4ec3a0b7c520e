package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.NibbleKernels;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The Euclidean space in which vectors are quantized. A vector is scaled to unit length for cosine
 * and angular distance, centred, padded and rotated. The rotation makes its components roughly
 * normal. Immutable and thread-safe.
 */
final class CodeSpace {
  private static final VectorKernels KERNELS = VectorKernels.best();
  private static final int MEAN_SAMPLE = 4096;

  private final Distance distance;
  private final int dimension;
  private final int length;
  private final int window;
  private final float[] flips;
  private final float[] mean;

  /** A space that is centred on a sample of the vectors in these slots. */
  CodeSpace(VectorStore store, Distance distance, int[] slots) {
    this.distance = distance;
    this.dimension = store.dimension();
    this.length = lengthFor(dimension);
    this.window = Integer.highestOneBit(length);
    this.flips = new float[2 * window];
    this.mean = new float[dimension];
    SplittableRandom random = new SplittableRandom(dimension);
    for (int i = 0; i < flips.length; i++) {
      flips[i] = random.nextBoolean() ? 1 : -1;
    }
    float[] vector = new float[dimension];
    int sampled = Math.min(slots.length, MEAN_SAMPLE);
    for (int i = 0; i < sampled; i++) {
      store.read(slots[(int) ((long) i * slots.length / sampled)], vector, 0);
      float weight = scale(vector) / sampled;
      for (int j = 0; j < dimension; j++) {
        mean[j] += vector[j] * weight;
      }
    }
  }

  static int lengthFor(int dimension) {
    return Math.ceilDiv(dimension, NibbleKernels.BLOCK) * NibbleKernels.BLOCK;
  }

  /** Components of an image, a multiple of 64. */
  int length() {
    return length;
  }

  /** Writes the image of a vector, and returns its squared norm. */
  float project(float[] vector, float[] image) {
    float scale = scale(vector);
    for (int i = 0; i < dimension; i++) {
      image[i] = vector[i] * scale - mean[i];
    }
    Arrays.fill(image, dimension, length, 0);
    for (int round = 0; round < 2; round++) {
      int start = round * (length - window);
      KERNELS.multiply(image, start, flips, round * window, window);
      KERNELS.hadamard(image, start, window);
    }
    return KERNELS.dot(image, 0, image, 0, length);
  }

  private float scale(float[] vector) {
    if (distance != Distance.COSINE && distance != Distance.ANGULAR) {
      return 1;
    }
    float squaredNorm = KERNELS.dot(vector, 0, vector, 0, dimension);
    return squaredNorm > 0 ? (float) (1 / Math.sqrt(squaredNorm)) : 0;
  }

  /** The squared distance between images that a rank stands for. */
  double squaredDistance(double rank) {
    return distance == Distance.COSINE
        ? 2 * rank
        : distance == Distance.ANGULAR ? 2 * (1 - Math.cos(Math.PI * rank)) : rank;
  }
}
