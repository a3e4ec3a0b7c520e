package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;

/** A condition on visible vertices that is cheaper to evaluate for many at once. */
@FunctionalInterface
public interface VertexCondition {
  /** Whether a vertex satisfies the condition. */
  boolean accepts(int vertex);

  /** Announces that the vertices in a range of an array will be tested. */
  default void meet(int[] vertices, int from, int to) {}

  /** Removes the edges that lead to rejected vertices, among those from a position on. */
  default void retainNeighbors(Expansion edges, int from) {
    meet(edges.neighbors(), from, edges.count());
    edges.retain(from, edge -> accepts(edges.neighbors()[edge]));
  }
}
