package io.phenixdb.storage.index.pgm.path;

/** The costs of traversing edges. */
@FunctionalInterface
public interface EdgeCosts {
  /**
   * The cost of an edge, at least 0; NaN when the edge must not be followed.
   *
   * @param vertex the vertex that the edge leads to
   */
  double of(int edgeTable, long edgeRow, int vertex);
}
