package io.phenixdb.storage.index.pgm.dense;

import io.phenixdb.storage.index.pgm.RadixOrder;
import io.phenixdb.storage.index.pgm.SearchGuard;

/**
 * Edges grouped by the vertex at one of their ends, as compressed sparse rows: those of vertex
 * {@code v} are {@code starts()[v] .. starts()[v + 1] - 1}. Immutable, thread-safe.
 */
public final class EdgeLists {
  private static final int CHECK_MASK = (1 << 14) - 1;
  private static final int UNKNOWN = -1;

  private final int[] starts;
  private final int[] neighbors;

  /** Vertices that have edges, counted on demand. The race is benign. */
  private int occupied = UNKNOWN;

  /** Edges from a vertex to itself, likewise. */
  private int loops = UNKNOWN;

  /**
   * Wraps arrays without copying them.
   *
   * @param starts one more than there are vertices
   * @param neighbors for each edge the vertex at its other end
   */
  public EdgeLists(int[] starts, int[] neighbors) {
    this.starts = starts;
    this.neighbors = neighbors;
  }

  /** Where the edges of each vertex start, and at the end their number; not to be written. */
  public int[] starts() {
    return starts;
  }

  /** For each edge the vertex at its other end; not to be written. */
  public int[] neighbors() {
    return neighbors;
  }

  /** How many vertices there are. */
  public int vertexCount() {
    return starts.length - 1;
  }

  /** How many edges there are. */
  public int edgeCount() {
    return neighbors.length;
  }

  /** How many edges a vertex has. */
  public int degree(int vertex) {
    return starts[vertex + 1] - starts[vertex];
  }

  /** How many vertices have edges. O(|V|) the first time. */
  public int occupied() {
    int count = occupied;
    if (count == UNKNOWN) {
      count = 0;
      for (int vertex = 0; vertex < vertexCount(); vertex++) {
        count += degree(vertex) > 0 ? 1 : 0;
      }
      occupied = count;
    }
    return count;
  }

  /** Whether an edge leads from a vertex to itself. O(|V| + |E|) the first time. */
  public boolean hasLoops() {
    int count = loops;
    if (count == UNKNOWN) {
      count = 0;
      for (int vertex = 0; vertex < vertexCount(); vertex++) {
        for (int edge = starts[vertex]; edge < starts[vertex + 1]; edge++) {
          count += neighbors[edge] == vertex ? 1 : 0;
        }
      }
      loops = count;
    }
    return count > 0;
  }

  /** The same edges grouped by their other ends, ascending in each group. O(|V| + |E|). */
  EdgeLists reversed(SearchGuard guard) {
    int[] order = RadixOrder.identity(vertexCount());
    return reversed(order, order, guard);
  }

  /**
   * As above, with vertices renumbered.
   *
   * @param order by new number the vertex
   * @param numbers by vertex its new number
   */
  EdgeLists reversed(int[] order, int[] numbers, SearchGuard guard) {
    int count = vertexCount();
    int[] next = new int[count + 1];
    for (int neighbor : neighbors) {
      next[numbers[neighbor] + 1]++;
    }
    for (int vertex = 0; vertex < count; vertex++) {
      next[vertex + 1] += next[vertex];
    }
    int[] reversedStarts = next.clone();
    int[] reversedNeighbors = new int[neighbors.length];
    for (int i = 0; i < count; i++) {
      if ((i & CHECK_MASK) == 0) {
        guard.check();
      }
      int vertex = order[i];
      int end = starts[vertex + 1];
      for (int edge = starts[vertex]; edge < end; edge++) {
        reversedNeighbors[next[numbers[neighbors[edge]]]++] = i;
      }
    }
    return new EdgeLists(reversedStarts, reversedNeighbors);
  }

  /** The vertices in descending order of their degrees, ties in their own. O(|V|). */
  public int[] byDegree() {
    long[] keys = new long[vertexCount()];
    for (int vertex = 0; vertex < keys.length; vertex++) {
      keys[vertex] = Integer.MAX_VALUE - degree(vertex);
    }
    return RadixOrder.ascending(keys, RadixOrder.identity(keys.length));
  }

  /**
   * Cuts the vertices into parts of about as much work each: a vertex counts as one edge more than
   * it has.
   *
   * @return where each part starts, and the number of vertices at the end
   */
  public int[] parts(int count) {
    int[] bounds = new int[count + 1];
    int vertices = vertexCount();
    long work = (long) edgeCount() + vertices;
    int vertex = 0;
    for (int part = 1; part < count; part++) {
      long before = work * part / count;
      while (vertex < vertices && (long) starts[vertex] + vertex < before) {
        vertex++;
      }
      bounds[part] = vertex;
    }
    bounds[count] = vertices;
    return bounds;
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return 4L * (starts.length + neighbors.length);
  }
}
