package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;

/**
 * The parallel phase of finding strongly connected components (Fleischer, Hendrickson and Pınar, On
 * Identifying Strongly Connected Components in Parallel, 2000). Forward and backward searches find
 * the component of the vertex with the highest degree, and trimming finds the trivial ones. O(|V| +
 * |E|).
 */
final class GiantComponent {
  /** How often vertices that are alone are looked for: each time leaves others alone. */
  private static final int TRIMS = 3;

  private final DenseGraph graph;
  private final int[] components;
  private final VertexParts parts;

  /**
   * Prepares a run.
   *
   * @param components {@link Components#OPEN} for each vertex; written
   * @param partWork vertices and edges that a thread takes at once
   */
  GiantComponent(DenseGraph graph, int[] components, int partWork) {
    this.graph = graph;
    this.components = components;
    this.parts = VertexParts.of(graph.outgoing(), graph.guard(), 0, partWork);
  }

  /** Gives the vertices that are found the first vertex of their component. */
  void close() {
    int center = center();
    int[] forward = new BreadthFirst(graph, center, false).run();
    int[] backward = new BreadthFirst(graph, center, true).run();
    int first = 0;
    while (forward[first] == Distances.UNREACHABLE || backward[first] == Distances.UNREACHABLE) {
      first++;
    }
    int great = first;
    parts.forAll((part, from, to) -> {
      for (int vertex = from; vertex < to; vertex++) {
        if (forward[vertex] != Distances.UNREACHABLE && backward[vertex] != Distances.UNREACHABLE) {
          components[vertex] = great;
        }
      }
    });
    for (int i = 0; i < TRIMS; i++) {
      parts.forAll((part, from, to) -> trim(from, to));
    }
  }

  /** A vertex that many edges lead to and from. */
  private int center() {
    int center = 0;
    long most = -1;
    for (int vertex = 0; vertex < components.length; vertex++) {
      long pairs = (long) graph.outgoing().degree(vertex) * graph.incoming().degree(vertex);
      if (pairs > most) {
        center = vertex;
        most = pairs;
      }
    }
    return center;
  }

  /** Closes vertices that are alone; those that other threads close meanwhile may count or not. */
  private void trim(int from, int to) {
    for (int vertex = from; vertex < to; vertex++) {
      if (components[vertex] == Components.OPEN
          && (isAlone(vertex, graph.outgoing()) || isAlone(vertex, graph.incoming()))) {
        components[vertex] = vertex;
      }
    }
  }

  /** Whether all of its edges on a side lead to closed components or to itself. */
  private boolean isAlone(int vertex, EdgeLists edges) {
    int end = edges.starts()[vertex + 1];
    for (int edge = edges.starts()[vertex]; edge < end; edge++) {
      int neighbor = edges.neighbors()[edge];
      if (neighbor != vertex && components[neighbor] == Components.OPEN) {
        return false;
      }
    }
    return true;
  }
}
