package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;

/**
 * Single-source shortest paths by Dijkstra's algorithm, or by delta-stepping while the frontier is
 * large and threads are available. Both give the same distances, because no weight is negative and
 * rounding is monotonic.
 */
final class WeightedSearch {
  /** Vertices that wait at the same time for several threads to pay. */
  static final int MANY = 1 << 13;

  private static final int CHECK_MASK = (1 << 10) - 1;

  /** How often delta-stepping may look at each vertex and edge, on average. */
  static final int MOST_LOOKS = 4;

  private final DenseGraph graph;
  private final double[] weights;
  private final double[] distances;
  private final DistanceQueue queue;
  private final int many;
  private final long mostLooks;
  private long steps;

  /** Vertices and edges that delta-stepping has looked at. */
  private long looks;

  /**
   * Prepares a search.
   *
   * @param weights for each edge, not negative; an edge of weight NaN is not followed
   * @param many vertices that wait at the same time for several threads to begin
   * @param mostLooks of delta-stepping at each vertex and edge, on average
   */
  WeightedSearch(DenseGraph graph, double[] weights, int many, int mostLooks) {
    this.graph = graph;
    this.weights = weights;
    this.distances = new double[graph.vertexCount()];
    this.queue = new DistanceQueue(distances);
    this.many = graph.guard().parallelism() == 1 ? Integer.MAX_VALUE : many;
    this.mostLooks = mostLooks * ((long) distances.length + graph.edgeCount());
    Arrays.fill(distances, Double.POSITIVE_INFINITY);
  }

  /** The distance of each vertex, infinite where no path leads. */
  double[] from(int source) {
    queue.improve(source, 0);
    nearestFirst(many);
    if (queue.size() > 0) {
      DeltaStepping stepping = new DeltaStepping(graph, weights, distances, many, mostLooks);
      while (queue.size() > 0) {
        VertexList waiting = stepping.run(queue.takeAll());
        looks = stepping.looks();
        for (int i = 0; i < waiting.size(); i++) {
          queue.improve(waiting.get(i), distances[waiting.get(i)]);
        }
        nearestFirst(stepping.isWorthwhile() ? many : Integer.MAX_VALUE);
      }
    }
    return distances;
  }

  /** Dijkstra's algorithm until this many vertices wait, or none. */
  private void nearestFirst(int most) {
    while (queue.size() > 0 && queue.size() < most) {
      if ((steps++ & CHECK_MASK) == 0) {
        graph.guard().check();
        graph.guard().progress(looks + steps, looks == 0 ? distances.length : -1);
      }
      int vertex = queue.take();
      for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
        double distance = distances[vertex] + weights[edge];
        if (distance < distances[graph.outNeighbor(edge)]) {
          queue.improve(graph.outNeighbor(edge), distance);
        }
      }
    }
  }
}
