package io.phenixdb.storage.index.pgm.analytics;

import java.util.Arrays;

/** Vertices in a list that grows. Confined to one thread at a time. */
final class VertexList {
  private static final int MOST = Integer.MAX_VALUE - 8;

  private int[] vertices = new int[1 << 8];
  private int size;

  void add(int vertex) {
    if (size == vertices.length) {
      grow(size + 1);
    }
    vertices[size++] = vertex;
  }

  /** Moves all vertices of another list to the end of this one. */
  void take(VertexList other) {
    if (size + other.size > vertices.length) {
      grow(size + other.size);
    }
    System.arraycopy(other.vertices, 0, vertices, size, other.size);
    size += other.size;
    other.size = 0;
  }

  private void grow(int least) {
    long doubled = Math.min(2L * vertices.length, MOST);
    vertices = Arrays.copyOf(vertices, (int) Math.max(least, doubled));
  }

  int removeLast() {
    return vertices[--size];
  }

  int get(int index) {
    return vertices[index];
  }

  int size() {
    return size;
  }
}
