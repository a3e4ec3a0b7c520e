package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Weakly connected components by union-find. The first edges of each vertex identify the giant
 * component, whose other edges are skipped (Sutton, Ben-Nun and Barak, Optimizing Parallel Graph
 * Connectivity Computation via Subgraph Sampling, IPDPS 2018). This shortcut is used only if the
 * edges are indexed in both directions.
 *
 * <p>Several threads join at the same time. A parent precedes its children, so the root of a
 * component is its first vertex, whatever the order of the unions.
 */
final class WeakComponents {
  private static final VarHandle PARENTS = MethodHandles.arrayElementVarHandle(int[].class);
  private static final int NONE = -1;

  /** Edges of each vertex by which the greatest component is looked for. */
  private static final int FIRST_EDGES = 2;

  /** Vertices that are asked which component they are in. */
  private static final int SAMPLES = 1024;

  private final DenseGraph graph;
  private final VertexParts parts;
  private final boolean alone;

  /** By vertex one that comes before it in its tree; a root is its own. */
  private final int[] parents;

  /**
   * Prepares a run.
   *
   * @param partWork vertices and edges that a thread takes at once
   */
  WeakComponents(DenseGraph graph, int partWork) {
    int passes = graph.offersIncoming() ? 3 : 2;
    this.graph = graph;
    this.parts = VertexParts.of(graph.outgoing(), graph.guard(), passes, partWork);
    this.alone = graph.guard().parallelism() == 1;
    this.parents = new int[graph.vertexCount()];
  }

  /** For each vertex the first one of its component. */
  int[] run() {
    Arrays.setAll(parents, vertex -> vertex);
    int great = NONE;
    if (graph.offersIncoming()) {
      parts.forAll((part, from, to) -> connectFirst(from, to));
      great = greatest();
    }
    int known = great;
    parts.forAll((part, from, to) -> connectRest(from, to, known));
    parts.forAll((part, from, to) -> {
      for (int vertex = from; vertex < to; vertex++) {
        parents[vertex] = settledRoot(vertex);
      }
    });
    return parents;
  }

  private void connectFirst(int from, int to) {
    EdgeLists edges = graph.outgoing();
    for (int vertex = from; vertex < to; vertex++) {
      int start = edges.starts()[vertex];
      connect(vertex, edges, start, Math.min(start + FIRST_EDGES, edges.starts()[vertex + 1]));
    }
  }

  private void connectRest(int from, int to, int great) {
    for (int vertex = from; vertex < to; vertex++) {
      if (great == NONE || root(vertex) != root(great)) {
        connectAll(vertex, graph.outgoing());
        if (great != NONE && !graph.isEitherWay()) {
          connectAll(vertex, graph.incoming());
        }
      }
    }
  }

  /** The component that most of some vertices are in, spread over the graph; NONE without any. */
  private int greatest() {
    Map<Integer, Integer> counts = new HashMap<>();
    int greatest = NONE;
    int most = 0;
    int step = Math.max(1, parents.length / SAMPLES);
    for (int vertex = 0; vertex < parents.length; vertex += step) {
      int root = root(vertex);
      int count = counts.merge(root, 1, Integer::sum);
      if (count > most) {
        greatest = root;
        most = count;
      }
    }
    return greatest;
  }

  private void connectAll(int vertex, EdgeLists edges) {
    connect(vertex, edges, edges.starts()[vertex], edges.starts()[vertex + 1]);
  }

  private void connect(int vertex, EdgeLists edges, int start, int end) {
    int one = root(vertex);
    for (int edge = start; edge < end; edge++) {
      one = join(one, root(edges.neighbors()[edge]));
    }
  }

  /** Joins the trees of two vertices that were roots a moment ago; returns the first of them. */
  private int join(int one, int other) {
    int first = Math.min(one, other);
    int last = Math.max(one, other);
    while (first != last) {
      if (alone) {
        parents[last] = first;
        return first;
      }
      if (PARENTS.compareAndSet(parents, last, last, first)) {
        return first;
      }
      int moved = root(last);
      last = Math.max(first, moved);
      first = Math.min(first, moved);
    }
    return first;
  }

  /**
   * The root of a vertex, whose path is halved on the way. Each parent is read once: only a vertex
   * that was seen to be no root, and never is one again, gets another parent.
   */
  private int root(int vertex) {
    int at = vertex;
    int parent = parents[at];
    while (parent != at) {
      int above = parents[parent];
      if (above == parent) {
        return parent;
      }
      parents[at] = above;
      at = above;
      parent = parents[at];
    }
    return at;
  }

  /** The root of a vertex when nothing is joined any more; writes nothing. */
  private int settledRoot(int vertex) {
    int at = vertex;
    while (parents[at] != at) {
      at = parents[at];
    }
    return at;
  }
}
