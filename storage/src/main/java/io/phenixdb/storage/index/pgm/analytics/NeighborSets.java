package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The sorted neighbours of each vertex, without parallel edges and self loops. Immutable. */
final class NeighborSets {
  private final EdgeLists edges;
  private final int[] starts;
  private final int[] neighbors;

  private NeighborSets(EdgeLists edges) {
    this.edges = edges;
    this.starts = edges.starts();
    this.neighbors = edges.neighbors();
  }

  /** The vertices that edges lead to. */
  static NeighborSets out(DenseGraph graph) {
    return of(graph, graph.outgoing(), null);
  }

  /** The vertices at the other end of an edge, whatever its direction. */
  static NeighborSets either(DenseGraph graph) {
    return of(graph, graph.outgoing(), graph.isEitherWay() ? null : graph.incoming());
  }

  /** Each part sorts its own vertices' neighbours; then all are put behind one another. */
  private static NeighborSets of(DenseGraph graph, EdgeLists out, @Nullable EdgeLists in) {
    VertexParts parts = VertexParts.of(out, graph.guard(), 1);
    int[] starts = new int[graph.vertexCount() + 1];
    int[][] found = new int[parts.count()][];
    parts.forAll((part, from, to) -> found[part] = sets(out, in, from, to, starts));
    for (int vertex = 0; vertex < graph.vertexCount(); vertex++) {
      starts[vertex + 1] = Math.addExact(starts[vertex], starts[vertex + 1]);
    }
    int[] neighbors = new int[starts[graph.vertexCount()]];
    int size = 0;
    for (int part = 0; part < found.length; part++) {
      System.arraycopy(found[part], 0, neighbors, size, found[part].length);
      size += found[part].length;
      found[part] = new int[0];
    }
    return new NeighborSets(new EdgeLists(starts, neighbors));
  }

  /** The neighbours of some vertices behind one another; writes how many each has behind it. */
  private static int[] sets(EdgeLists out, @Nullable EdgeLists in, int from, int to, int[] sizes) {
    int most = out.starts()[to] - out.starts()[from];
    int[] neighbors = new int[in == null ? most : most + in.starts()[to] - in.starts()[from]];
    int size = 0;
    for (int vertex = from; vertex < to; vertex++) {
      int start = size;
      size = append(out, vertex, neighbors, size);
      size = in == null ? size : append(in, vertex, neighbors, size);
      Arrays.sort(neighbors, start, size);
      int kept = start;
      for (int i = start; i < size; i++) {
        boolean again = kept > start && neighbors[kept - 1] == neighbors[i];
        if (!again && neighbors[i] != vertex) {
          neighbors[kept++] = neighbors[i];
        }
      }
      size = kept;
      sizes[vertex + 1] = size - start;
    }
    return Arrays.copyOf(neighbors, size);
  }

  private static int append(EdgeLists edges, int vertex, int[] neighbors, int size) {
    int degree = edges.degree(vertex);
    System.arraycopy(edges.neighbors(), edges.starts()[vertex], neighbors, size, degree);
    return size + degree;
  }

  int vertexCount() {
    return starts.length - 1;
  }

  /** The sets as edges, one for each neighbour. */
  EdgeLists edges() {
    return edges;
  }

  int start(int vertex) {
    return starts[vertex];
  }

  int end(int vertex) {
    return starts[vertex + 1];
  }

  int degree(int vertex) {
    return starts[vertex + 1] - starts[vertex];
  }

  /** Whether an edge joins two vertices. O(log degree). */
  boolean contains(int vertex, int other) {
    return Arrays.binarySearch(neighbors, starts[vertex], starts[vertex + 1], other) >= 0;
  }

  int neighbor(int position) {
    return neighbors[position];
  }
}
