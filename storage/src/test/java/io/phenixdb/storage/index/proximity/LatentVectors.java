package io.phenixdb.storage.index.proximity;

import java.util.SplittableRandom;

/** Vectors with few intrinsic dimensions, no clusters and a little noise. */
final class LatentVectors {
  private final SplittableRandom random = new SplittableRandom(42);
  private final float[][] axes;

  LatentVectors(int dimension, int intrinsic) {
    axes = new float[intrinsic][dimension];
    for (float[] axis : axes) {
      for (int i = 0; i < dimension; i++) {
        axis[i] = (float) random.nextGaussian();
      }
    }
  }

  float[] next() {
    float[] vector = new float[axes[0].length];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = 2 + random.nextFloat();
    }
    for (float[] axis : axes) {
      float amount = (float) random.nextGaussian();
      for (int i = 0; i < vector.length; i++) {
        vector[i] += amount * axis[i];
      }
    }
    return vector;
  }
}
