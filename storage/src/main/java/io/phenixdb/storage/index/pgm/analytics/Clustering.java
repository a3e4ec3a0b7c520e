package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.VertexParts;

/** Computes the local clustering coefficient of each vertex. */
public final class Clustering {
  private Clustering() {}

  /**
   * The local clustering coefficient as LDBC Graphalytics defines it: of the ordered pairs of
   * neighbours, whatever the direction of the edges to them, the share that an edge leads from one
   * to the other; 0 for fewer than two neighbours. Parallel edges count once, self loops not.
   */
  public static double[] coefficients(DenseGraph graph) {
    NeighborSets around = NeighborSets.either(graph);
    NeighborSets out = NeighborSets.out(graph);
    double[] coefficients = new double[graph.vertexCount()];
    Scratch<int[]> scratch = new Scratch<>(() -> new int[coefficients.length]);
    VertexParts.of(around.edges(), graph.guard(), 1)
        .forAll((part, from, to) ->
            scratch.lend(marks -> {
              for (int vertex = from; vertex < to; vertex++) {
                graph.guard().check();
                coefficients[vertex] = coefficient(around, out, vertex, marks);
              }
            }));
    return coefficients;
  }

  /** The coefficient of a vertex; {@code marks} holds no mark of it yet. */
  private static double coefficient(
      NeighborSets around, NeighborSets out, int vertex, int[] marks) {
    long degree = around.degree(vertex);
    if (degree < 2) {
      return 0;
    }
    for (int i = around.start(vertex); i < around.end(vertex); i++) {
      marks[around.neighbor(i)] = vertex + 1;
    }
    long found = 0;
    for (int i = around.start(vertex); i < around.end(vertex); i++) {
      int neighbor = around.neighbor(i);
      for (int j = out.start(neighbor); j < out.end(neighbor); j++) {
        found += marks[out.neighbor(j)] == vertex + 1 ? 1 : 0;
      }
    }
    return (double) found / (degree * (degree - 1));
  }

  /**
   * The triangles that each vertex is a corner of, directions, parallel edges and self loops left
   * out. Each triangle is found once, from its corner of the fewest neighbours. O(|E|^1.5).
   */
  public static long[] triangles(DenseGraph graph) {
    return new Triangles(graph).count();
  }
}
