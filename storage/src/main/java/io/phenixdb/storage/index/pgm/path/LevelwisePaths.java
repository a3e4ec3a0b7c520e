package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import org.jspecify.annotations.Nullable;

/** The k shortest walks to each destination, shortest first, by breadth-first search. */
final class LevelwisePaths implements PathIterator {
  private static final int CHUNK = 512;

  private final GraphTopology graph;
  private final PathSearch search;
  private final int source;
  private final PathTree tree;
  private final WalkCounts counts;
  private final GraphPath path = new GraphPath();
  private final Expansion edges = new Expansion();
  private final int[] chunk = new int[CHUNK];

  private int hops;
  private int levelEnd;
  private int chunkStart;
  private int nextChunk;
  private int nextEdge;

  LevelwisePaths(GraphTopology graph, PathSearch search, int source) {
    this.graph = graph;
    this.search = search;
    this.source = source;
    this.tree = new PathTree(search.maxPaths(), graph);
    this.counts = new WalkCounts(graph, search, tree);
  }

  @Override
  public @Nullable GraphPath next() {
    if (tree.size() == 0 && enter(tree.add(-1, source, 0, 0))) {
      return path;
    }
    while (!counts.isComplete()) {
      while (nextEdge < edges.count()) {
        if (extend(nextEdge++)) {
          return path;
        }
      }
      if (!openChunk()) {
        break;
      }
    }
    return null;
  }

  /** Expands the next partial paths, of this level or the next; false if there are none. */
  private boolean openChunk() {
    search.guard().check();
    search.guard().hold(tree.memoryBytes() + graph.memoryBytes() + counts.memoryBytes());
    if (nextChunk == levelEnd) {
      if (levelEnd == tree.size() || hops == search.maxHops()) {
        return false;
      }
      levelEnd = tree.size();
      hops++;
    }
    chunkStart = nextChunk;
    int count = Math.min(CHUNK, levelEnd - chunkStart);
    nextChunk += count;
    for (int i = 0; i < count; i++) {
      chunk[i] = tree.vertex(chunkStart + i);
    }
    edges.clear();
    nextEdge = 0;
    graph.expand(chunk, count, search.edges(), edges);
    return true;
  }

  /** Follows one edge; true if the walk that it ends is a result. */
  private boolean extend(int edge) {
    int parent = chunkStart + edges.origins()[edge];
    int vertex = edges.neighbors()[edge];
    return counts.isOpen(vertex, hops)
        && enter(tree.add(parent, vertex, edges.edgeTables()[edge], edges.edgeRows()[edge]));
  }

  private boolean enter(int node) {
    counts.enter(node, hops);
    if (!counts.report(node, hops)) {
      return false;
    }
    tree.copyTo(node, hops, path);
    return true;
  }
}
