package io.phenixdb.executor.connection.learning;

import io.phenixdb.storage.engine.read.GraphReader;
import java.util.Arrays;
import java.util.List;

/**
 * The dense ids of those of some vertices that still exist, each once and in order. A key is looked
 * up only when it is needed, since most reads continue from the latest vertex of their trail.
 * Confined to one statement.
 */
final class VertexIds {
  private final List<Vertex> vertices;
  private final GraphReader graph;
  private final int[] ids;
  private int lookedUp;
  private int count;

  VertexIds(List<Vertex> vertices, GraphReader graph) {
    this.vertices = vertices;
    this.graph = graph;
    this.ids = new int[vertices.size()];
  }

  /** Whether there is an id at a position. */
  boolean has(int position) {
    while (count <= position && lookedUp < ids.length) {
      int id = vertices.get(lookedUp++).idIn(graph);
      ids[count] = id;
      int first = 0;
      while (ids[first] != id) {
        first++;
      }
      count += id >= 0 && first == count ? 1 : 0;
    }
    return position < count;
  }

  /** The id at a position that it {@link #has}. */
  int get(int position) {
    return ids[position];
  }

  int[] all() {
    return has(ids.length - 1) ? ids : Arrays.copyOf(ids, count);
  }
}
