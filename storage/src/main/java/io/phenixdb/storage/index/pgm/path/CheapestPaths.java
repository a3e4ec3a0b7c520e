package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import org.jspecify.annotations.Nullable;

/**
 * The k cheapest walks to each destination, cheapest first, by Dijkstra's algorithm over partial
 * paths. Ties are broken by the order of discovery. Costs must not be negative.
 */
final class CheapestPaths implements PathIterator {
  private static final int CHECK_MASK = (1 << 10) - 1;

  private final GraphTopology graph;
  private final PathSearch search;
  private final PathTree tree;
  private final PathQueue queue;
  private final WalkCounts counts;
  private final GraphPath path = new GraphPath();
  private final Expansion edges = new Expansion();
  private int steps;

  CheapestPaths(GraphTopology graph, PathSearch search, int source) {
    this.graph = graph;
    this.search = search;
    this.tree = new PathTree(search.maxPaths(), graph);
    this.queue = new PathQueue(tree);
    this.counts = new WalkCounts(graph, search, tree);
    queue.start(source);
  }

  @Override
  public @Nullable GraphPath next() {
    while (!queue.isEmpty() && !counts.isComplete()) {
      if ((steps++ & CHECK_MASK) == 0) {
        search.guard().check();
        search.guard().hold(queue.memoryBytes() + graph.memoryBytes() + counts.memoryBytes());
      }
      int node = queue.pop();
      int hops = queue.hops(node);
      if (!counts.isOpen(tree.vertex(node), hops)) {
        continue;
      }
      counts.enter(node, hops);
      boolean wanted = counts.report(node, hops);
      if (hops < search.maxHops() && !counts.isComplete()) {
        extend(node, hops);
      }
      if (wanted) {
        tree.copyTo(node, hops, path);
        return path;
      }
    }
    return null;
  }

  private void extend(int node, int hops) {
    edges.clear();
    graph.expand(new int[] {tree.vertex(node)}, 1, search.edges(), edges);
    for (int edge = 0; edge < edges.count(); edge++) {
      int vertex = edges.neighbors()[edge];
      double cost = search.cost(edges.edgeTables()[edge], edges.edgeRows()[edge], vertex);
      if (!Double.isNaN(cost) && counts.isOpen(vertex, hops + 1)) {
        queue.extend(node, edges, edge, queue.cost(node) + cost);
      }
    }
  }
}
