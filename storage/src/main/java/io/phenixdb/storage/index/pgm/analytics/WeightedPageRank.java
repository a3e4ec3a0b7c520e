package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;

/**
 * {@link PageRank} in which a vertex distributes its rank in proportion to the weights of its
 * edges. A vertex whose weights sum to 0 is dangling. Power iteration on one thread, O(|V| + |E|)
 * an iteration.
 */
public final class WeightedPageRank {
  private static final int CHECK_MASK = (1 << 12) - 1;

  private final DenseGraph graph;
  private final double[] weights;
  private final double damping;

  /** By vertex: the sum of the weights of its edges. */
  private final double[] totals;

  /**
   * Ranks for a graph.
   *
   * @param weights by edge, finite and not negative; NaN counts as 0
   * @param damping 0 to 1
   */
  public WeightedPageRank(DenseGraph graph, double[] weights, double damping) {
    this.graph = graph;
    this.weights = weights;
    this.damping = damping;
    this.totals = new double[graph.vertexCount()];
    for (int vertex = 0; vertex < totals.length; vertex++) {
      for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
        totals[vertex] += weights[edge] > 0 ? weights[edge] : 0;
      }
    }
  }

  /** The ranks after some iterations, or once they change by less than a tolerance in total. */
  public double[] ranks(int maxIterations, double tolerance) {
    double[] ranks = new double[totals.length];
    Arrays.fill(ranks, 1.0 / ranks.length);
    double change = Double.POSITIVE_INFINITY;
    for (int i = 0; i < maxIterations && change >= tolerance; i++) {
      graph.guard().progress(i, maxIterations);
      double[] next = next(ranks);
      change = 0;
      for (int vertex = 0; vertex < ranks.length; vertex++) {
        change += Math.abs(next[vertex] - ranks[vertex]);
      }
      ranks = next;
    }
    return ranks;
  }

  private double[] next(double[] ranks) {
    double[] next = new double[ranks.length];
    double dangling = 0;
    for (int vertex = 0; vertex < ranks.length; vertex++) {
      if ((vertex & CHECK_MASK) == 0) {
        graph.guard().check();
      }
      dangling += totals[vertex] == 0 ? ranks[vertex] : 0;
      for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
        if (weights[edge] > 0) {
          next[graph.outNeighbor(edge)] += ranks[vertex] * (weights[edge] / totals[vertex]);
        }
      }
    }
    double base = (1 - damping + damping * dangling) / ranks.length;
    Arrays.setAll(next, vertex -> base + damping * next[vertex]);
    return next;
  }
}
