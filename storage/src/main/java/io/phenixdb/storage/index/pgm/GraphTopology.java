package io.phenixdb.storage.index.pgm;

/**
 * A graph as one reader sees it: what the algorithms need of it. Confined to the reader's thread.
 */
public interface GraphTopology {
  /** Exclusive upper bound of vertex ids. */
  int vertexLimit();

  /** Whether a vertex has a visible row. */
  boolean isVisible(int vertex);

  /**
   * Appends every visible edge of the given vertices that passes the filter and leads to a visible
   * vertex, grouped by position. A self loop followed in either direction is met once.
   */
  void expand(int[] vertices, int count, EdgeFilter filter, Expansion out);

  /**
   * About how many edges {@link #expand} looks at for a vertex; a guess that costs next to nothing.
   */
  default int edgesAt(int vertex, EdgeFilter filter) {
    return 1;
  }

  /**
   * The work of expanding a vertex, in edges, or any number above {@code most} if it is more.
   * Unlike {@link #edgesAt} it depends only on the visible rows, so choices based on it are
   * repeatable.
   */
  default long expansionCost(int vertex, EdgeFilter filter, long most) {
    return 1;
  }

  /**
   * The vertex of the graph that a vertex stands for: itself, but where a topology has several
   * places for one vertex. Path modes and the ends of paths go by it.
   */
  default int base(int vertex) {
    return vertex;
  }

  /** Bytes of memory that this view of a graph takes and that grow with a search. */
  default long memoryBytes() {
    return 0;
  }
}
