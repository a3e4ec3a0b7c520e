package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.vector.Distance;
import java.util.List;

/**
 * The Voronoi cells of a table that is distributed by similarity, ordered so that neighbours in the
 * list are near each other.
 *
 * @param centroids row-major IEEE 754 half-precision floats, little-endian, in Base64
 * @param scale the factor by which the stored components must be multiplied, as the bits of a float
 * @param normalized whether vectors are scaled to unit length before they are compared
 * @param positions for each cell, the share of the rows that lies before its middle, in units of 1
 *     / {@link ShardMap#RING}
 * @param recallPermille at index n, the share of the true neighbours in the n + 1 nearest shards
 * @param trainedRows the size of the table when the cells were trained
 */
public record VectorCells(
    String centroids,
    int scale,
    boolean normalized,
    List<Long> positions,
    List<Integer> recallPermille,
    long trainedRows) {
  public VectorCells {
    positions = List.copyOf(positions);
    recallPermille = List.copyOf(recallPermille);
  }

  /** Whether a metric orders vectors as the Euclidean distance of their directions does. */
  public static boolean needsNormalizing(Distance distance) {
    return distance == Distance.COSINE || distance == Distance.ANGULAR;
  }

  /** Whether the cells were calibrated for a metric and a number of shards. */
  public boolean serves(Distance distance, int shards) {
    boolean euclidean = distance == Distance.EUCLIDEAN || distance == Distance.EUCLIDEAN_SQUARED;
    return (normalized ? needsNormalizing(distance) : euclidean) && recallPermille.size() == shards;
  }

  /**
   * The number of shards that a search asks. Half of the misses that its accuracy allows may be in
   * the others, which leaves half to the vector indexes.
   */
  public int shardsFor(int accuracyPercent) {
    return 1
        + (int)
            recallPermille.stream()
                .takeWhile(permille -> permille < 5 * (accuracyPercent + 100))
                .count();
  }
}
