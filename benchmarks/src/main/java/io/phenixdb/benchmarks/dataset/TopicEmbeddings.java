package io.phenixdb.benchmarks.dataset;

import java.util.Arrays;
import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * Unit vectors that resemble text embeddings. Each mixes two of 1,000 topics in a latent space of
 * 96 dimensions and adds as much variation of its own, so topics overlap and form no separate
 * clusters. The latent variances decay, and a random linear map and isotropic noise lead to the
 * full dimension. The same seed gives the same vectors on every machine. Immutable, thread-safe.
 */
public final class TopicEmbeddings {
  private static final int TOPICS = 1_000;
  private static final int LATENT = 96;
  private static final double VARIATION = 0.8;

  /** The length of the noise, relative to that of the rest. */
  private static final double NOISE = 0.25;

  private final int dimension;
  private final float[][] topics = new float[TOPICS][];
  private final float[][] axes = new float[LATENT][];

  /** The set with this many components in a vector. */
  public TopicEmbeddings(int dimension) {
    this.dimension = dimension;
    Random random = new Random(42);
    Arrays.setAll(topics, topic -> gaussian(random, LATENT, 1));
    Arrays.setAll(axes, axis -> gaussian(random, dimension, 1 / Math.sqrt(axis + 4.0)));
  }

  /** Draws vectors; those of another seed have the same distribution. */
  public float[][] draw(int count, long seed) {
    return draw(count, new Random(seed));
  }

  /** Draws vectors with a generator, which may be faster than {@link Random}. */
  public float[][] draw(int count, RandomGenerator random) {
    float[][] vectors = new float[count][];
    Arrays.setAll(vectors, i -> draw(random));
    return vectors;
  }

  private float[] draw(RandomGenerator random) {
    float[] first = topics[random.nextInt(TOPICS)];
    float[] second = topics[random.nextInt(TOPICS)];
    double share = random.nextDouble() / 2;
    float[] vector = new float[dimension];
    for (int axis = 0; axis < LATENT; axis++) {
      double topical = (1 - share) * first[axis] + share * second[axis];
      float amount = (float) (topical + VARIATION * random.nextGaussian());
      for (int i = 0; i < dimension; i++) {
        vector[i] += amount * axes[axis][i];
      }
    }
    normalize(vector);
    float[] noise = gaussian(random, dimension, NOISE / Math.sqrt(dimension));
    for (int i = 0; i < dimension; i++) {
      vector[i] += noise[i];
    }
    normalize(vector);
    return vector;
  }

  private static void normalize(float[] vector) {
    double squares = 0;
    for (float component : vector) {
      squares += component * component;
    }
    float scale = (float) (1 / Math.sqrt(squares));
    for (int i = 0; i < vector.length; i++) {
      vector[i] *= scale;
    }
  }

  static float[] gaussian(RandomGenerator random, int count, double scale) {
    float[] values = new float[count];
    for (int i = 0; i < count; i++) {
      values[i] = (float) (random.nextGaussian() * scale);
    }
    return values;
  }
}
