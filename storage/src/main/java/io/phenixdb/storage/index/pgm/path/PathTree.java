package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.Arrays;

/**
 * Partial paths that share their beginnings: each node is a path, its parent the path without the
 * last edge. Bounded. Confined to one thread.
 *
 * <p>Nodes are stored in pages, so a tree grows without copying and stays close to its reported
 * size.
 */
final class PathTree {
  private static final int PAGE_SHIFT = 8;
  private static final int PAGE_NODES = 1 << PAGE_SHIFT;

  private final long limit;
  private final GraphTopology graph;
  private Page[] pages = new Page[4];
  private int pageCount;
  private int size;

  private static final class Page {
    final int[] parents = new int[PAGE_NODES];
    final int[] vertices = new int[PAGE_NODES];
    final int[] edgeTables = new int[PAGE_NODES];
    final long[] edgeRows = new long[PAGE_NODES];
  }

  /** An empty tree of at most {@code limit} nodes; vertices are compared as the graph does. */
  PathTree(long limit, GraphTopology graph) {
    this.limit = limit;
    this.graph = graph;
  }

  /** Fails with 53200 if a search holds too many paths. */
  static void checkSize(int size, long limit) {
    if (size >= limit || size == Integer.MAX_VALUE - 8) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "the path search holds "
              + size
              + " paths, its limit is "
              + limit
              + ": bound the number of hops or restrict the vertices and edges");
    }
  }

  /** Adds a path, with the parent -1 if it has no edges; returns its node. */
  int add(int parent, int vertex, int edgeTable, long edgeRow) {
    checkSize(size, limit);
    int number = size >> PAGE_SHIFT;
    if (number == pageCount) {
      if (number == pages.length) {
        pages = Arrays.copyOf(pages, 2 * number);
      }
      pages[pageCount++] = new Page();
    }
    Page page = pages[number];
    int at = size & PAGE_NODES - 1;
    page.parents[at] = parent;
    page.vertices[at] = vertex;
    page.edgeTables[at] = edgeTable;
    page.edgeRows[at] = edgeRow;
    return size++;
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return pageCount * (PAGE_NODES * 20L + 100);
  }

  /** Number of nodes. */
  int size() {
    return size;
  }

  /** The vertex at the end of a path. */
  int vertex(int node) {
    return pages[node >> PAGE_SHIFT].vertices[node & PAGE_NODES - 1];
  }

  /** The path without its last edge, or -1. */
  int parent(int node) {
    return pages[node >> PAGE_SHIFT].parents[node & PAGE_NODES - 1];
  }

  private int edgeTable(int node) {
    return pages[node >> PAGE_SHIFT].edgeTables[node & PAGE_NODES - 1];
  }

  private long edgeRow(int node) {
    return pages[node >> PAGE_SHIFT].edgeRows[node & PAGE_NODES - 1];
  }

  /** Whether the last edge of a path breaks a mode. */
  boolean repeats(int node, PathSearch.Mode mode) {
    int before = parent(node);
    return switch (mode) {
      case WALK -> false;
      case TRAIL -> containsEdge(before, edgeTable(node), edgeRow(node));
      case ACYCLIC -> containsVertex(before, vertex(node), true);
      case SIMPLE ->
          containsVertex(before, vertex(node), false)
              || (before > 0 && graph.base(vertex(before)) == graph.base(vertex(0)));
    };
  }

  /** Whether a path holds a vertex; the first one counts if {@code first} says so. */
  private boolean containsVertex(int node, int vertex, boolean first) {
    int base = graph.base(vertex);
    for (int at = node; at >= 0; at = parent(at)) {
      if (graph.base(vertex(at)) == base && (first || parent(at) >= 0)) {
        return true;
      }
    }
    return false;
  }

  private boolean containsEdge(int node, int edgeTable, long edgeRow) {
    for (int at = node; parent(at) >= 0; at = parent(at)) {
      if (edgeRow(at) == edgeRow && edgeTable(at) == edgeTable) {
        return true;
      }
    }
    return false;
  }

  /** Writes a path out. */
  void copyTo(int node, int length, GraphPath out) {
    int[] nodes = new int[length];
    int at = node;
    for (int i = length - 1; i >= 0; i--) {
      nodes[i] = at;
      at = parent(at);
    }
    out.start(vertex(at));
    for (int step : nodes) {
      out.append(edgeTable(step), edgeRow(step), vertex(step));
    }
  }

  /** Appends a path backward to another that ends at the same vertex. */
  void appendReversed(int node, GraphPath out) {
    for (int at = node; parent(at) >= 0; at = parent(at)) {
      out.append(edgeTable(at), edgeRow(at), vertex(parent(at)));
    }
  }
}
