package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.kernel.VectorKernels;

/**
 * One query against stored vectors: a <em>rank</em>, ascending with the distance and cheaper than
 * it (the squared distance instead of its root), and the distance that a rank stands for.
 *
 * <p>{@link #distance(double)} of a rank equals {@link Distances#distance} of the two vectors.
 * Immutable; keeps a copy of the query.
 */
public final class Ranking {
  private static final VectorKernels KERNELS = VectorKernels.best();

  private final Distance distance;
  private final float[] query;
  private final float queryNorm;

  /** Copies the query. */
  public Ranking(Distance distance, float[] query) {
    this.distance = distance;
    this.query = query.clone();
    this.queryNorm = Distances.squaredNorm(query, 0, query.length);
  }

  /** The distance that it ranks by. */
  public Distance metric() {
    return distance;
  }

  /** The query's components; not to be written. */
  public float[] query() {
    return query;
  }

  /** The query's squared Euclidean norm. */
  public float squaredNorm() {
    return queryNorm;
  }

  /**
   * The rank of a stored vector; NaN ranks last.
   *
   * @param squaredNorm its squared norm
   */
  public double rank(float[] rows, int offset, float squaredNorm) {
    return rank(distance, query, 0, queryNorm, rows, offset, squaredNorm, query.length);
  }

  /** The rank of one vector as seen from another; {@code norm}s are squared. */
  static double rank(
      Distance distance,
      float[] from,
      int fromOffset,
      float fromNorm,
      float[] to,
      int toOffset,
      float toNorm,
      int dimension) {
    return switch (distance) {
      case EUCLIDEAN, EUCLIDEAN_SQUARED ->
          KERNELS.squaredL2(from, fromOffset, to, toOffset, dimension);
      case COSINE, ANGULAR, DOT ->
          rank(distance, KERNELS.dot(from, fromOffset, to, toOffset, dimension), fromNorm, toNorm);
      case MANHATTAN, HAMMING, JACCARD, POINCARE ->
          Distances.distance(distance, from, fromOffset, to, toOffset, dimension);
    };
  }

  private boolean usesNorms() {
    return distance == Distance.COSINE || distance == Distance.ANGULAR;
  }

  /** The squared norm of a stored vector if its rank depends on that, otherwise 0. */
  float normOf(float[] rows, int offset) {
    return usesNorms() ? Distances.squaredNorm(rows, offset, query.length) : 0;
  }

  /** Whether all ranks are NaN, because the distance is an angle and the query is zero. */
  public boolean isDirectionless() {
    return queryNorm == 0 && usesNorms();
  }

  /**
   * {@link #rank} of several vectors, which are read at the same time.
   *
   * @param squaredNorms see {@link #normOf}
   * @param sums receives what the ranks are made of
   * @param ranks receives {@code count} of them from {@code first} on
   */
  void rank(
      float[][] rows,
      int[] offsets,
      float[] squaredNorms,
      int count,
      float[] sums,
      double[] ranks,
      int first) {
    int dimension = query.length;
    switch (distance) {
      case EUCLIDEAN, EUCLIDEAN_SQUARED -> {
        KERNELS.squaredL2Many(query, 0, rows, offsets, count, dimension, sums);
        for (int i = 0; i < count; i++) {
          ranks[first + i] = sums[i];
        }
      }
      case COSINE, ANGULAR, DOT -> {
        KERNELS.dotMany(query, 0, rows, offsets, count, dimension, sums);
        for (int i = 0; i < count; i++) {
          ranks[first + i] = rank(distance, sums[i], queryNorm, squaredNorms[i]);
        }
      }
      case MANHATTAN, HAMMING, JACCARD, POINCARE -> {
        for (int i = 0; i < count; i++) {
          ranks[first + i] = rank(rows[i], offsets[i], squaredNorms[i]);
        }
      }
    }
  }

  /** The rank that follows from an inner product. */
  private static double rank(Distance distance, float dot, float fromNorm, float toNorm) {
    return switch (distance) {
      case COSINE -> 1 - Distances.cosine(dot, fromNorm, toNorm);
      case ANGULAR -> Distances.angle(Distances.cosine(dot, fromNorm, toNorm));
      default -> 0f - dot;
    };
  }

  /** The distance of a rank. */
  public double distance(double rank) {
    return switch (distance) {
      case EUCLIDEAN -> Math.sqrt(rank);
      case EUCLIDEAN_SQUARED, COSINE, DOT, MANHATTAN, HAMMING, JACCARD, POINCARE, ANGULAR -> rank;
    };
  }
}
