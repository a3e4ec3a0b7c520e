package io.phenixdb.executor.operator.graph;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.function.IntPredicate;

/**
 * A graph without the vertices that row policies hide, and without their edges. A search over it
 * never meets such a vertex, so it evaluates no expression for one. Confined to one thread.
 */
final class PermittedGraph implements GraphTopology {
  private final GraphTopology graph;
  private final IntPredicate permitted;
  private final Expansion found = new Expansion();

  /**
   * A view of a graph.
   *
   * @param permitted whether the policies accept a vertex that the graph has
   */
  PermittedGraph(GraphTopology graph, IntPredicate permitted) {
    this.graph = graph;
    this.permitted = permitted;
  }

  @Override
  public int vertexLimit() {
    return graph.vertexLimit();
  }

  @Override
  public boolean isVisible(int vertex) {
    return graph.isVisible(vertex) && permitted.test(vertex);
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    found.clear();
    graph.expand(vertices, count, filter, found);
    int origin = -1;
    boolean fromPermitted = false;
    for (int edge = 0; edge < found.count(); edge++) {
      if (found.origins()[edge] != origin) {
        origin = found.origins()[edge];
        fromPermitted = permitted.test(vertices[origin]);
      }
      int neighbor = found.neighbors()[edge];
      if (fromPermitted && permitted.test(neighbor)) {
        out.add(origin, neighbor, found.edgeTables()[edge], found.edgeRows()[edge]);
      }
    }
  }

  @Override
  public int edgesAt(int vertex, EdgeFilter filter) {
    return graph.edgesAt(vertex, filter);
  }
}
