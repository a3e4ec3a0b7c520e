package io.phenixdb.storage.index.pgm.dense;

import io.phenixdb.storage.index.pgm.SearchGuard;

/**
 * A graph's edges by target, with the vertices renumbered by descending out-degree. The values of
 * the most frequent source vertices are therefore adjacent, and stay in the CPU cache.
 *
 * @param order by new number the vertex; not to be written
 * @param outDegrees by new number how many edges leave the vertex; not to be written
 * @param incoming the edges that lead to a vertex, in new numbers
 */
public record HubOrder(int[] order, int[] outDegrees, EdgeLists incoming) {

  /** Numbers the vertices of some edges, which are given by the vertex that they leave. */
  static HubOrder of(EdgeLists outgoing, SearchGuard guard) {
    int[] order = outgoing.byDegree();
    int[] outDegrees = new int[order.length];
    int[] numbers = new int[order.length];
    for (int number = 0; number < order.length; number++) {
      numbers[order[number]] = number;
      outDegrees[number] = outgoing.degree(order[number]);
    }
    return new HubOrder(order, outDegrees, outgoing.reversed(order, numbers, guard));
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return 4L * (order.length + outDegrees.length) + incoming.memoryBytes();
  }
}
