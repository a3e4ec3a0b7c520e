package io.phenixdb.benchmarks.retrieval;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Unit vectors that are as hard to search as real embeddings: at an equal size, the same recall
 * takes as many leaves of the tree. The variance decays slowly over all dimensions, and the sizes
 * of the topics follow Zipf's law. Immutable.
 */
final class HardEmbeddings {
  private static final int DIMENSION = 768;
  private static final int TOPICS = 2_000;

  /** The variance of the n-th dimension is n to the power of minus this. */
  private static final double DECAY = 1;

  /** The length of a vector's own part, relative to that of its topic. */
  private static final double VARIATION = 1.32;

  private final double[] deviations = new double[DIMENSION];
  private final double[][] topics = new double[TOPICS][];

  HardEmbeddings() {
    RandomGenerator random = new SplittableRandom(42);
    Arrays.setAll(deviations, axis -> Math.pow(axis + 4, -DECAY / 2));
    Arrays.setAll(topics, _ -> random.doubles(DIMENSION).map(_ -> random.nextGaussian()).toArray());
  }

  /** The vectors of a block; those of another block have the same distribution. */
  float[][] block(int number) {
    RandomGenerator random = new SplittableRandom(number).split();
    float[][] vectors = new float[Corpus.BLOCK_ROWS][];
    Arrays.setAll(vectors, _ -> draw(random));
    return vectors;
  }

  private float[] draw(RandomGenerator random) {
    double[] topic = topics[(int) Math.pow(TOPICS + 1, random.nextDouble()) - 1];
    float[] vector = new float[DIMENSION];
    double squares = 0;
    for (int axis = 0; axis < DIMENSION; axis++) {
      vector[axis] = (float) (deviations[axis] * (topic[axis] + VARIATION * random.nextGaussian()));
      squares += vector[axis] * vector[axis];
    }
    float scale = (float) (1 / Math.sqrt(squares));
    for (int axis = 0; axis < DIMENSION; axis++) {
      vector[axis] *= scale;
    }
    return vector;
  }
}
