package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.Ranking;

/**
 * The bounds on a query's ranks that follow from the keys of the kernel {@code measure}. Immutable.
 *
 * <p>Card and processor add the same terms in different orders. Each sum of d terms is off by at
 * most about (d + 2) u times the sum of their magnitudes, u = 2^-24, whatever the order; so the two
 * differ by twice that, and a cosine with its norm by three times. The {@link #margin} is four
 * times. Terms too small for a float add an absolute error, far below {@link #TINY}.
 */
record KeyBounds(Ranking ranking) {
  private static final double TINY = 1e-24;

  /** Squared norms within which a cosine's sums neither overflow nor lose digits. */
  private static final float LEAST_NORM = 1e-30f;

  private static final float GREATEST_NORM = 1e30f;

  /** Bounds the relative difference of two results for a sum over this many components. */
  static float margin(int dimension) {
    return (dimension + 8) * 0x1p-22f;
  }

  float[] query() {
    return ranking.query();
  }

  /** The kernel's number for the key. */
  int kind() {
    return switch (ranking.metric()) {
      case EUCLIDEAN, EUCLIDEAN_SQUARED -> 0;
      case MANHATTAN -> 1;
      case POINCARE -> 2;
      case DOT -> 3;
      case COSINE, ANGULAR -> 4;
      case HAMMING -> 5;
      case JACCARD -> 6;
    };
  }

  /** Whether keys say anything for this query. */
  boolean hold() {
    float norm = ranking.squaredNorm();
    return switch (ranking.metric()) {
      case COSINE, ANGULAR -> norm >= LEAST_NORM && norm <= GREATEST_NORM;
      case POINCARE -> norm < 1;
      case EUCLIDEAN, EUCLIDEAN_SQUARED, MANHATTAN, DOT, HAMMING, JACCARD -> true;
    };
  }

  /**
   * The least rank that the processor can find for a vector with this key or a greater one, NaN
   * counting as the greatest.
   */
  double leastRank(float key) {
    if (!Float.isFinite(key)) {
      return key > 0 ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
    }
    double margin = margin(query().length);
    return switch (ranking.metric()) {
      case EUCLIDEAN, EUCLIDEAN_SQUARED, MANHATTAN -> Math.max(0, key * (1 - margin) - TINY);
      case DOT -> key - TINY;
      case COSINE -> 1 - greatestCosine(key, margin);
      case ANGULAR -> Math.acos(greatestCosine(key, margin)) / Math.PI;
      case HAMMING -> key;
      case JACCARD -> 1 - margin + key;
      case POINCARE -> {
        double x = 2 * Math.max(0, key * (1 - margin) - TINY) / (1.0 - ranking.squaredNorm());
        yield Math.log1p(x + Math.sqrt(x * (x + 2)));
      }
    };
  }

  private double greatestCosine(float key, double margin) {
    return Math.clamp(margin - key / Math.sqrt(ranking.squaredNorm()), -1.0, 1.0);
  }
}
