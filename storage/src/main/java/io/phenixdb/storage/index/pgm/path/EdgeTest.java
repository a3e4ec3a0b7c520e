package io.phenixdb.storage.index.pgm.path;

/** Decides which edges a path may follow, from the edge's endpoints and the earlier elements. */
@FunctionalInterface
public interface EdgeTest {

  /**
   * Keeps the positions of the accepted edges, in their order.
   *
   * @param positions of the edges in question; the first {@code count} count
   * @return how many are accepted: their positions are the first ones now
   */
  int accept(VisitedEdges edges, int[] positions, int count);
}
