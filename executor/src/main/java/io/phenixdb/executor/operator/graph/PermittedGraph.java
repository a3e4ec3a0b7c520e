package io.phenixdb.executor.operator.graph;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.ForwardingGraph;
import io.phenixdb.storage.index.pgm.path.VertexCondition;
import java.util.Arrays;

/**
 * A graph without the vertices that row policies hide, and without their edges. A search over it
 * never meets such a vertex, so it evaluates no expression for one. Confined to one thread.
 */
record PermittedGraph(GraphTopology graph, VertexCondition permitted) implements ForwardingGraph {
  @Override
  public boolean isVisible(int vertex) {
    return graph.isVisible(vertex) && permitted.accepts(vertex);
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    int from = out.count();
    graph.expand(vertices, count, filter, out);
    permitted.meet(vertices, 0, count);
    if (!Arrays.stream(vertices, 0, count).allMatch(permitted::accepts)) {
      out.retain(from, edge -> permitted.accepts(vertices[out.origins()[edge]]));
    }
    permitted.retainNeighbors(out, from);
  }

  @Override
  public int edgesAt(int vertex, EdgeFilter filter) {
    return graph.edgesAt(vertex, filter);
  }
}
