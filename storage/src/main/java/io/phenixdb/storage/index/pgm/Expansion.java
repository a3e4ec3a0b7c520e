package io.phenixdb.storage.index.pgm;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The edges that an expansion produced: parallel arrays that grow. Confined to one thread; reused
 * between calls.
 */
public final class Expansion {
  private int[] origins;
  private int[] neighbors;
  private int[] edgeTables;
  private long[] edgeRows;
  private int count;

  /** No edges. */
  public Expansion() {
    this(64);
  }

  /** No edges, and room for this many at first. */
  public Expansion(int capacity) {
    origins = new int[capacity];
    neighbors = new int[capacity];
    edgeTables = new int[capacity];
    edgeRows = new long[capacity];
  }

  /** Forgets everything. */
  public void clear() {
    count = 0;
  }

  /** Bytes of memory. */
  public long memoryBytes() {
    return 20L * origins.length;
  }

  /** Forgets all but the first this many edges. */
  public void truncate(int edges) {
    count = edges;
  }

  /**
   * Removes some of the edges from a position on, keeping the order of the others.
   *
   * @param kept is given the position of each edge before that edge is moved
   */
  public void retain(int from, IntPredicate kept) {
    int size = from;
    for (int edge = from; edge < count; edge++) {
      if (kept.test(edge)) {
        origins[size] = origins[edge];
        neighbors[size] = neighbors[edge];
        edgeTables[size] = edgeTables[edge];
        edgeRows[size++] = edgeRows[edge];
      }
    }
    count = size;
  }

  /** Makes room for more edges. */
  public void reserve(int more) {
    if (more > origins.length - count) {
      int capacity = Math.max(Math.addExact(count, more), count * 2);
      origins = Arrays.copyOf(origins, capacity);
      neighbors = Arrays.copyOf(neighbors, capacity);
      edgeTables = Arrays.copyOf(edgeTables, capacity);
      edgeRows = Arrays.copyOf(edgeRows, capacity);
    }
  }

  /** Appends one edge. */
  public void add(int origin, int neighbor, int edgeTable, long edgeRow) {
    reserve(1);
    origins[count] = origin;
    neighbors[count] = neighbor;
    edgeTables[count] = edgeTable;
    edgeRows[count++] = edgeRow;
  }

  /** Number of edges. */
  public int count() {
    return count;
  }

  /** Positions of the origins in the array that was expanded. */
  public int[] origins() {
    return origins;
  }

  /** Dense ids of the vertices at the other end. */
  public int[] neighbors() {
    return neighbors;
  }

  /** Positions of the edge tables in the graph. */
  public int[] edgeTables() {
    return edgeTables;
  }

  /** Row ids of the edges. */
  public long[] edgeRows() {
    return edgeRows;
  }
}
