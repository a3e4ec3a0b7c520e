package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.LongIds;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * One side of a {@link BidirectionalSearch}: the walks from its end, as the labels of Dijkstra's
 * algorithm. A vertex has several labels only if the bounds on the length make their hops matter.
 * The labels of the lowest cost that are not expanded yet form the frontier. Confined to one
 * thread.
 */
final class SearchSide {
  private static final int CHUNK = 512;

  private final GraphTopology graph;
  private final EdgeFilter filter;
  private final PathSearch search;
  private final boolean forward;
  private final PathTree tree;
  private final PathQueue labels;
  private final LongIds newestAtVertex = new LongIds();
  private final Expansion edges = new Expansion();
  private int[] olderAtVertex = new int[64];
  private int[] frontier = new int[16];
  private int frontierStart;
  private int frontierEnd;

  /** The cost of expanding the frontier, which is exact if it is at most {@link #countedUpTo}. */
  private long frontierCost;

  private long countedUpTo = -1;
  private long work;

  SearchSide(GraphTopology graph, EdgeFilter filter, PathSearch search, boolean forward) {
    this.graph = graph;
    this.filter = filter;
    this.search = search;
    this.forward = forward;
    this.tree = new PathTree(search.maxPaths(), graph);
    this.labels = new PathQueue(tree);
  }

  /** Adds a vertex at which the side starts; returns its label. */
  int start(int vertex) {
    return link(labels.start(vertex));
  }

  /** Whether a label is not expanded yet. */
  boolean isOpen() {
    return hasFrontier() || !labels.isEmpty();
  }

  /** All labels below this cost are expanded. The side must be open. */
  double radius() {
    return labels.cost(hasFrontier() ? frontier[frontierStart] : labels.first());
  }

  boolean hasFrontier() {
    return frontierStart < frontierEnd;
  }

  /** The vertices and edges that the side has met. */
  long work() {
    return work;
  }

  /** The work after the frontier is expanded, or any number above {@code most} if it is more. */
  long load(long most) {
    openFrontier();
    if (frontierCost > countedUpTo && work + frontierCost <= most) {
      countedUpTo = most;
      frontierCost = 0;
      for (int i = frontierStart; i < frontierEnd && frontierCost <= most; i++) {
        frontierCost += graph.expansionCost(tree.vertex(frontier[i]), filter, most);
      }
    }
    return work + frontierCost;
  }

  /** Makes the cheapest labels the frontier, unless there is one. It may stay empty. */
  void openFrontier() {
    if (hasFrontier() || labels.isEmpty()) {
      return;
    }
    frontierStart = 0;
    frontierEnd = 0;
    frontierCost = 0;
    countedUpTo = -1;
    double cost = radius();
    while (!labels.isEmpty() && (!hasFrontier() || labels.cost(labels.first()) == cost)) {
      int label = labels.pop();
      cost = labels.cost(label);
      if (hops(label) < search.maxHops()
          && !isDominated(tree.vertex(label), cost, hops(label), label)) {
        if (frontierEnd == frontier.length) {
          frontier = Arrays.copyOf(frontier, frontierEnd * 2);
        }
        frontier[frontierEnd++] = label;
      }
    }
  }

  /**
   * Expands a part of the frontier.
   *
   * @param added is given each new label; if it returns true, the side must not be used again
   */
  void expandChunk(IntPredicate added) {
    int[] vertices = new int[Math.min(CHUNK, frontierEnd - frontierStart)];
    Arrays.setAll(vertices, i -> tree.vertex(frontier[frontierStart + i]));
    edges.clear();
    graph.expand(vertices, vertices.length, filter, edges);
    work += vertices.length + edges.count();
    for (int edge = 0; edge < edges.count(); edge++) {
      int origin = edges.origins()[edge];
      int parent = frontier[frontierStart + origin];
      int vertex = edges.neighbors()[edge];
      int entered = forward ? vertex : vertices[origin];
      double cost =
          cost(parent) + search.cost(edges.edgeTables()[edge], edges.edgeRows()[edge], entered);
      if (!Double.isNaN(cost)
          && !isDominated(vertex, cost, hops(parent) + 1, -1)
          && added.test(link(labels.extend(parent, edges, edge, cost)))) {
        return;
      }
    }
    frontierStart += vertices.length;
  }

  /** Whether a label of a vertex that is newer than another serves wherever a walk would. */
  private boolean isDominated(int vertex, double cost, int hops, int newerThan) {
    for (int label = newestAt(vertex); label > newerThan; label = older(label)) {
      int own = hops(label);
      if (cost(label) <= cost
          && own >= Math.min(hops, search.minHops())
          && (own <= hops || search.maxHops() == PathSearch.UNBOUNDED)) {
        return true;
      }
    }
    return false;
  }

  private int link(int label) {
    if (label == olderAtVertex.length) {
      olderAtVertex = Arrays.copyOf(olderAtVertex, label * 2);
    }
    olderAtVertex[label] = newestAt(tree.vertex(label));
    newestAtVertex.put(tree.vertex(label), label);
    return label;
  }

  /** The newest label of a vertex, or -1. */
  int newestAt(int vertex) {
    return newestAtVertex.get(vertex);
  }

  /** The previous label of the same vertex, or -1. */
  int older(int label) {
    return olderAtVertex[label];
  }

  double cost(int label) {
    return labels.cost(label);
  }

  int hops(int label) {
    return labels.hops(label);
  }

  /** The walks, whose nodes are the labels. */
  PathTree tree() {
    return tree;
  }

  long memoryBytes() {
    return labels.memoryBytes()
        + newestAtVertex.memoryBytes()
        + 4L * (olderAtVertex.length + frontier.length);
  }
}
