package io.phenixdb.storage.index.vector;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the copies of a row among its neighbours, such as other versions of a document. A real
 * query has none, so they would make it look far easier than it is. Stateless.
 */
final class NearCopies {
  /** A row may have this many copies that are all but equal to it. */
  static final int MAX_COUNT = 512;

  /** A larger group that is less alike is a cluster, in which real queries do lie. */
  private static final int MAX_EDITED = 64;

  // The distance of the farthest copy, relative to that of the nearest other row.
  private static final double EQUAL_RATIO = 0.01;
  private static final double EDITED_RATIO = 0.25;

  private NearCopies() {}

  private record Neighbour(long rowId, double distance) {}

  /** The rows before the last wide gap in the Euclidean distances from a vector. */
  static LongStream among(VectorMatches nearest, float[] vector, VectorStore store) {
    Ranking euclidean = new Ranking(Distance.EUCLIDEAN, vector);
    double[] ranks = new RowRanker(store).rank(euclidean, nearest.rowIds(), nearest.count());
    List<Neighbour> rows =
        IntStream.range(0, nearest.count())
            .filter(i -> Double.isFinite(ranks[i]))
            .mapToObj(i -> new Neighbour(nearest.rowIds()[i], euclidean.distance(ranks[i])))
            .sorted(Comparator.comparingDouble(Neighbour::distance))
            .toList();
    int count = Math.max(0, rows.size() - HeldBackQueries.K);
    while (count > 0 && !isGapBefore(count, rows)) {
      count--;
    }
    return rows.stream().limit(count).mapToLong(Neighbour::rowId);
  }

  private static boolean isGapBefore(int position, List<Neighbour> rows) {
    double ratio = position <= MAX_EDITED ? EDITED_RATIO : EQUAL_RATIO;
    return rows.get(position - 1).distance() < ratio * rows.get(position).distance();
  }
}
