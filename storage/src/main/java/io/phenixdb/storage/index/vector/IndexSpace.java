package io.phenixdb.storage.index.vector;

/**
 * The Euclidean space that an index partitions and quantizes, and how vectors of the index's
 * distance get there.
 *
 * <ul>
 *   <li>Euclidean distances: as they are.
 *   <li>COSINE and ANGULAR: scaled to unit length, since there |a - b|^2 = 2 (1 - cos).
 *   <li>DOT: one more component sqrt(M^2 - |x|^2), so that all vectors lie on a sphere, and the
 *       query scaled to it with 0 there: |q - x|^2 = 2 M^2 - 2 (M / |q|) q.x (after Bachrach et
 *       al., RecSys 2014); M bounds the norms.
 * </ul>
 *
 * @param distance one of the above
 * @param sourceDimension components of a stored vector
 * @param squaredNormBound M^2, for DOT
 */
public record IndexSpace(Distance distance, int sourceDimension, float squaredNormBound) {

  /** Whether a partition of space can serve the distance. */
  public static boolean serves(Distance distance) {
    return switch (distance) {
      case EUCLIDEAN, EUCLIDEAN_SQUARED, COSINE, ANGULAR, DOT -> true;
      case MANHATTAN, HAMMING, JACCARD, POINCARE -> false;
    };
  }

  /** Components of a vector in the space. */
  public int dimension() {
    return distance == Distance.DOT ? sourceDimension + 1 : sourceDimension;
  }

  /**
   * Writes a stored vector's image to {@code out} from {@code outOffset}; false if its row is gone.
   */
  public boolean project(VectorStore store, int slot, float[] out, int outOffset) {
    boolean found = store.read(slot, out, outOffset);
    project(out, outOffset);
    return found;
  }

  /** Replaces a vector with its image. Returns false if it is zero and the distance is an angle. */
  public boolean project(float[] vector, int offset) {
    if (distance != Distance.COSINE && distance != Distance.ANGULAR && distance != Distance.DOT) {
      return true;
    }
    float squaredNorm = Distances.squaredNorm(vector, offset, sourceDimension);
    finish(squaredNorm, vector, offset);
    return squaredNorm > 0 || distance == Distance.DOT;
  }

  /** The mean of some slots' images. */
  public float[] mean(VectorStore store, int[] slots, int from, int to) {
    float[] image = new float[dimension()];
    double[] sums = new double[dimension()];
    int count = 0;
    for (int i = from; i < to; i++) {
      if (!project(store, slots[i], image, 0)) {
        continue;
      }
      count++;
      for (int j = 0; j < sums.length; j++) {
        sums[j] += image[j];
      }
    }
    float[] mean = new float[sums.length];
    for (int j = 0; j < sums.length; j++) {
      mean[j] = (float) (sums[j] / Math.max(1, count));
    }
    return mean;
  }

  /** Writes a query's image to {@code out}. */
  public void projectQuery(Ranking ranking, float[] out) {
    System.arraycopy(ranking.query(), 0, out, 0, sourceDimension);
    if (distance == Distance.DOT) {
      float scale = (float) queryScale(ranking);
      for (int i = 0; i < sourceDimension; i++) {
        out[i] *= scale;
      }
      out[sourceDimension] = 0;
    } else {
      finish(ranking.squaredNorm(), out, 0);
    }
  }

  private double queryScale(Ranking ranking) {
    float squaredNorm = ranking.squaredNorm();
    return squaredNorm > 0 ? Math.sqrt((double) squaredNormBound / squaredNorm) : 0;
  }

  private void finish(float squaredNorm, float[] out, int outOffset) {
    switch (distance) {
      case COSINE, ANGULAR -> {
        float scale = squaredNorm > 0 ? (float) (1 / Math.sqrt(squaredNorm)) : 0;
        for (int i = outOffset; i < outOffset + sourceDimension; i++) {
          out[i] *= scale;
        }
      }
      case DOT ->
          out[outOffset + sourceDimension] =
              (float) Math.sqrt(Math.max(0, squaredNormBound - squaredNorm));
      case EUCLIDEAN, EUCLIDEAN_SQUARED, MANHATTAN, HAMMING, JACCARD, POINCARE -> {
        // The space is the vectors' own.
      }
    }
  }

  /** The squared distance in the space that a rank stands for. */
  public float squaredDistance(double rank, Ranking ranking) {
    return switch (distance) {
      case COSINE -> (float) (2 * rank);
      case ANGULAR -> (float) (2 * (1 - Math.cos(Math.PI * rank)));
      case DOT -> (float) (2.0 * squaredNormBound + 2 * rank * queryScale(ranking));
      case EUCLIDEAN, EUCLIDEAN_SQUARED, MANHATTAN, HAMMING, JACCARD, POINCARE -> (float) rank;
    };
  }
}
