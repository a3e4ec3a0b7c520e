package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;

/**
 * Communities by the Louvain method (Blondel, Guillaume, Lambiotte and Lefebvre, 2008): vertices
 * move, in their order, to the neighbouring community that raises modularity most, until none
 * moves; then communities become the vertices of a smaller graph, and so on. Directions are left
 * out; parallel edges add up. Deterministic, whatever the number of threads.
 */
public final class Louvain {
  private final DenseGraph graph;
  private final double resolution;
  private final int batchWork;

  /** As {@link #communities}, with batches of another size. */
  Louvain(DenseGraph graph, double resolution, int batchWork) {
    this.graph = graph;
    this.resolution = resolution;
    this.batchWork = batchWork;
  }

  /**
   * For each vertex the first vertex of its community.
   *
   * @param weights for each edge; NaN counts as 0
   * @param resolution above 1 for more and smaller communities
   * @throws DatabaseException 22023 for a negative weight
   */
  public static int[] communities(DenseGraph graph, double[] weights, double resolution) {
    return new Louvain(graph, resolution, CommunityMoves.BATCH_WORK).run(weights);
  }

  int[] run(double[] weights) {
    WeightedGraph level = WeightedGraph.of(graph, checked(weights));
    int[] result = new int[graph.vertexCount()];
    Arrays.setAll(result, vertex -> vertex);
    while (level.vertexCount() > 0) {
      CommunityMoves moves = new CommunityMoves(level, resolution, graph.guard(), batchWork);
      if (!moves.run()) {
        break;
      }
      int[] communities = moves.communities();
      int count = renumber(communities);
      for (int vertex = 0; vertex < result.length; vertex++) {
        result[vertex] = communities[result[vertex]];
      }
      level = level.merged(communities, count, graph.guard());
    }
    return firstVertices(result);
  }

  static double[] checked(double[] weights) {
    double[] checked = weights.clone();
    for (int edge = 0; edge < checked.length; edge++) {
      if (checked[edge] < 0) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "an edge has the weight " + checked[edge] + "; communities need weights of at least 0");
      }
      if (Double.isNaN(checked[edge])) {
        checked[edge] = 0;
      }
    }
    return checked;
  }

  /** Numbers the communities from 0 in the order of their first vertices; returns how many. */
  static int renumber(int[] communities) {
    int[] numbers = new int[communities.length];
    int count = 0;
    for (int vertex = 0; vertex < communities.length; vertex++) {
      int community = communities[vertex];
      if (numbers[community] == 0) {
        numbers[community] = ++count;
      }
      communities[vertex] = numbers[community] - 1;
    }
    return count;
  }

  static int[] firstVertices(int[] communities) {
    int[] firsts = new int[communities.length];
    Arrays.fill(firsts, -1);
    int[] result = new int[communities.length];
    for (int vertex = 0; vertex < communities.length; vertex++) {
      int community = communities[vertex];
      if (firsts[community] < 0) {
        firsts[community] = vertex;
      }
      result[vertex] = firsts[community];
    }
    return result;
  }
}
