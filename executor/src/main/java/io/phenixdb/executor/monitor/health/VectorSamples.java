package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests on samples of a vector column. Quadratic in the size of the samples. Stateless. */
final class VectorSamples {
  /** A second model must account for this share of the vectors. */
  private static final double LEAST_GROUP = 0.05;

  private static final double NORM_GAP = 2;
  private static final double UNIT_TOLERANCE = 0.001;
  private static final double CLEARLY_NOT_UNIT = 0.1;

  /** With fewer dimensions, unrelated vectors are not nearly orthogonal. */
  private static final int MIN_CONE_DIMENSION = 64;

  private static final double SIMILAR_WITHIN = 0.8;
  private static final double ORTHOGONAL_ACROSS = 0.95;

  private VectorSamples() {}

  /**
   * The nearest-neighbour two-sample test (Schilling, 1986) on samples of one size. The score is
   * about 0 if they have one distribution, and 1 if each vector's neighbour is in its own sample.
   */
  static double drift(List<float[]> older, List<float[]> newer) {
    List<float[]> all = Stream.concat(older.stream(), newer.stream()).toList();
    double own = 0;
    for (int i = 0; i < all.size(); i++) {
      double toOlder = nearest(all.get(i), older, i);
      double toNewer = nearest(all.get(i), newer, i - older.size());
      boolean nearOlder = toOlder < toNewer;
      own += toOlder == toNewer ? 0.5 : nearOlder == (i < older.size()) ? 1 : 0;
    }
    return Math.max(0, 2 * own / all.size() - 1);
  }

  private static double nearest(float[] vector, List<float[]> others, int ownPosition) {
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < others.size(); i++) {
      if (i != ownPosition) {
        least = Math.min(least, squaredDistance(vector, others.get(i)));
      }
    }
    return least;
  }

  static double squaredDistance(float[] a, float[] b) {
    return Distances.distance(Distance.EUCLIDEAN_SQUARED, a, 0, b, 0, a.length);
  }

  static double norm(float[] vector) {
    return Math.sqrt(squaredDistance(vector, new float[vector.length]));
  }

  /**
   * Whether the directions form two groups, whose members are similar within each and orthogonal
   * across. Most models put their vectors into a narrow cone, and those of two models are
   * unrelated.
   */
  static boolean hasTwoCones(List<float[]> sample) {
    List<float[]> vectors = sample.stream().filter(vector -> norm(vector) > 0).toList();
    if (vectors.isEmpty() || vectors.getFirst().length < MIN_CONE_DIMENSION) {
      return false;
    }
    // Three standard deviations of the cosine of random directions.
    double chance = 3 / Math.sqrt(vectors.getFirst().length);
    float[] one = vectors.getFirst();
    float[] other = Collections.min(vectors, Comparator.comparingDouble(each -> cosine(one, each)));
    Map<Boolean, List<float[]>> groups =
        vectors.stream()
            .collect(Collectors.partitioningBy(each -> cosine(one, each) > cosine(other, each)));
    List<float[]> first = groups.getOrDefault(true, List.of());
    List<float[]> second = groups.getOrDefault(false, List.of());
    return Math.min(first.size(), second.size()) >= LEAST_GROUP * vectors.size()
        && share(first, second, cosine -> Math.abs(cosine) < chance) >= ORTHOGONAL_ACROSS
        && share(first, first, cosine -> cosine > chance) >= SIMILAR_WITHIN
        && share(second, second, cosine -> cosine > chance) >= SIMILAR_WITHIN;
  }

  /** The share of the pairs whose cosine passes a test. */
  private static double share(List<float[]> left, List<float[]> right, DoublePredicate test) {
    long passed =
        left.stream()
            .mapToLong(a -> right.stream().filter(b -> test.test(cosine(a, b))).count())
            .sum();
    return (double) passed / left.size() / right.size();
  }

  private static double cosine(float[] a, float[] b) {
    return 1 - Distances.distance(Distance.COSINE, a, 0, b, 0, a.length);
  }

  /** Whether the norms form two groups: unit and other vectors, or two with a wide gap. */
  static boolean hasTwoScales(List<float[]> vectors) {
    double[] norms =
        vectors.stream()
            .mapToDouble(VectorSamples::norm)
            .filter(norm -> norm > 0)
            .sorted()
            .toArray();
    int least = Math.max(1, (int) (norms.length * LEAST_GROUP));
    long unit = Arrays.stream(norms).filter(norm -> Math.abs(norm - 1) < UNIT_TOLERANCE).count();
    long other = Arrays.stream(norms).filter(norm -> Math.abs(norm - 1) > CLEARLY_NOT_UNIT).count();
    return (unit >= least && other >= least)
        || IntStream.rangeClosed(least, norms.length - least)
            .anyMatch(i -> norms[i] > NORM_GAP * norms[i - 1]);
  }
}
