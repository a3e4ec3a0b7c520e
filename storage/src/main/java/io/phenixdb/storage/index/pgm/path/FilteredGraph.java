package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;

/** A graph without the edges that a condition rejects. */
public record FilteredGraph(GraphTopology graph, EdgeCondition condition)
    implements ForwardingGraph {
  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    int from = out.count();
    graph.expand(vertices, count, filter, out);
    condition.retain(out, from);
  }

  @Override
  public int edgesAt(int vertex, EdgeFilter filter) {
    return graph.edgesAt(vertex, filter);
  }
}
