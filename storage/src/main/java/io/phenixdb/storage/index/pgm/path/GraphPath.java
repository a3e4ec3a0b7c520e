package io.phenixdb.storage.index.pgm.path;

import java.util.Arrays;

/**
 * A path: {@code length + 1} vertices and {@code length} edges. Reused by searches: copy what must
 * be kept.
 */
public final class GraphPath {
  private int[] vertices = new int[8];
  private int[] edgeTables = new int[8];
  private long[] edgeRows = new long[8];
  private int length;

  /** Starts a path of no edges at a vertex. */
  public void start(int vertex) {
    this.vertices[0] = vertex;
    this.length = 0;
  }

  /** Appends an edge and the vertex that it leads to. */
  public void append(int edgeTable, long edgeRow, int vertex) {
    if (length + 1 == vertices.length) {
      int capacity = vertices.length * 2;
      vertices = Arrays.copyOf(vertices, capacity);
      edgeTables = Arrays.copyOf(edgeTables, capacity);
      edgeRows = Arrays.copyOf(edgeRows, capacity);
    }
    edgeTables[length] = edgeTable;
    edgeRows[length] = edgeRow;
    vertices[++length] = vertex;
  }

  /** A path with the same elements, which no search changes. */
  public GraphPath copy() {
    GraphPath copy = new GraphPath();
    copy.start(vertices[0]);
    for (int i = 0; i < length; i++) {
      copy.append(edgeTables[i], edgeRows[i], vertices[i + 1]);
    }
    return copy;
  }

  /** Removes the last edge. */
  public void removeLast() {
    length--;
  }

  /** Number of edges. */
  public int length() {
    return length;
  }

  /** The first {@code length + 1} entries are the vertices from the first to the last. */
  public int[] vertices() {
    return vertices;
  }

  /** The first {@code length} entries are the positions of the edges' tables. */
  public int[] edgeTables() {
    return edgeTables;
  }

  /** The first {@code length} entries are the edges' row ids. */
  public long[] edgeRows() {
    return edgeRows;
  }

  /** The vertex at the end. */
  public int lastVertex() {
    return vertices[length];
  }
}
