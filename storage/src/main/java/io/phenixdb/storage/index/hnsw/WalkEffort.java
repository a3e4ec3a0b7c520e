package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.HeldBackQueries;

/**
 * How far a walk goes. It follows the links of the nearest nodes that it knows, and of further ones
 * while these are hardly farther than the last row of its answer: where many nodes are about as far
 * as that row, a better one may lie behind any of them.
 *
 * @param nodes the nearest nodes, whose links are followed in any case: {@code ef}
 * @param reach the further ones have at most so many times the rank of that row; 0 for none
 */
record WalkEffort(int nodes, double reach) {
  /** What the reach approaches as the effort grows, for squared distances. */
  private static final double MOST_REACH = 1.3;

  /** Nodes whose links are followed at most, for each of the nearest. */
  private static final int STEPS_FOR_EACH = 16;

  /** Nearest nodes of the lowest level for each one on a level above. */
  private static final int FOR_ONE_ABOVE = 3;

  /** Over the nearest nodes alone. */
  static WalkEffort plain(int nodes) {
    return new WalkEffort(nodes, 0);
  }

  /** For {@code k} rows: the more nodes for each, the wider the reach. */
  static WalkEffort of(int nodes, int k, Distance distance) {
    double spare = 1 - Math.min(1, (double) Math.max(k, HeldBackQueries.K) / nodes);
    double squared = 1 + (MOST_REACH - 1) * spare;
    double reach =
        switch (distance) {
          case EUCLIDEAN, EUCLIDEAN_SQUARED, COSINE -> squared;
          case ANGULAR, MANHATTAN, HAMMING, JACCARD, POINCARE -> Math.sqrt(squared);
          case DOT -> 0; // A ratio of inner products says nothing.
        };
    return new WalkEffort(nodes, reach);
  }

  /** The same reach with other nearest nodes. */
  WalkEffort withNodes(int other) {
    return new WalkEffort(other, reach);
  }

  /** The effort on upper levels: with one node a walk ends in the first cluster that it meets. */
  WalkEffort above() {
    return plain(Math.max(1, nodes / FOR_ONE_ABOVE));
  }

  /** Nodes whose links are followed, from which on the nearest alone are. */
  long mostSteps() {
    return (long) nodes * STEPS_FOR_EACH;
  }

  /** The rank below which a further node is followed, given that of the answer's last row. */
  double within(double bound) {
    return reach > 0 && Double.isFinite(bound) ? reach * bound : Double.NEGATIVE_INFINITY;
  }
}
