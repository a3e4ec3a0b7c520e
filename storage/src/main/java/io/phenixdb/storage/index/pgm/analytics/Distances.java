package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;

/** Computes single-source distances, in edges or in weights. */
public final class Distances {
  /** The depth of a vertex that cannot be reached. */
  public static final int UNREACHABLE = -1;

  /** In smaller graphs the processor's caches hold everything, in whatever order. */
  private static final int MIN_EDGES_FOR_HUBS = 1 << 21;

  private static final int PART_VERTICES = 1 << 16;

  private Distances() {}

  /** Edges of a shortest path to each vertex: breadth-first search. O(|V| + |E|). */
  public static int[] depths(DenseGraph graph, int source) {
    boolean worthHubs =
        graph.isEitherWay() && graph.isReused() && graph.edgeCount() >= MIN_EDGES_FOR_HUBS;
    return worthHubs ? depthsByHubs(graph, source) : new BreadthFirst(graph, source).run();
  }

  /** Vertices that look for one at the front find it among the first hubs that they ask. */
  static int[] depthsByHubs(DenseGraph graph, int source) {
    int[] order = graph.hubOrder().order();
    int number = 0;
    while (order[number] != source) {
      number++;
    }
    int[] found = new BreadthFirst(graph.inHubOrder(), number).run();
    int[] depths = new int[found.length];
    graph
        .guard()
        .inParallel(
            (depths.length + PART_VERTICES - 1) / PART_VERTICES,
            part -> {
              int end = Math.min((part + 1) * PART_VERTICES, depths.length);
              for (int i = part * PART_VERTICES; i < end; i++) {
                depths[order[i]] = found[i];
              }
            });
    return depths;
  }

  /**
   * The least sum of weights along a path to each vertex, infinite where none leads. O((|V| + |E|)
   * log |V|).
   *
   * @param weights for each edge; an edge of weight NaN is not followed
   * @throws DatabaseException 22023 for a negative weight
   */
  public static double[] weighted(DenseGraph graph, double[] weights, int source) {
    for (double weight : weights) {
      if (weight < 0) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "an edge has the weight " + weight + "; shortest distances need weights of at least 0");
      }
    }
    return new WeightedSearch(graph, weights, WeightedSearch.MANY, WeightedSearch.MOST_LOOKS)
        .from(source);
  }
}
