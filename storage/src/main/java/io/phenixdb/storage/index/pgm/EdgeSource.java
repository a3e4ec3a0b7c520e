package io.phenixdb.storage.index.pgm;

import org.jspecify.annotations.Nullable;

/** The weighted edges that an algorithm follows from its seeds. Confined to one thread. */
@FunctionalInterface
public interface EdgeSource {

  /**
   * Reads the edges of some vertices.
   *
   * @param out is empty, and receives the edges with the position of their vertex
   * @return the weight of each edge: at least 0, or NaN if the edge is not followed; null if all
   *     weights are 1
   */
  double @Nullable [] expand(int[] vertices, Expansion out);

  /** The edges of a graph that a filter follows, without weights. */
  static EdgeSource of(GraphTopology graph, EdgeFilter filter) {
    return (vertices, out) -> {
      graph.expand(vertices, vertices.length, filter, out);
      return null;
    };
  }
}
