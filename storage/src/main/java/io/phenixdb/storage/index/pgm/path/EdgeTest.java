package io.phenixdb.storage.index.pgm.path;

/** Decides which edges paths may follow, by the elements beside the edge and behind it. */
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
