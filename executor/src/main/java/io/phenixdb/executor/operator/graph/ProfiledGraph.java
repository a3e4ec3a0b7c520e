package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;

/** A graph that counts the edges that are read of it, for EXPLAIN ANALYZE. */
record ProfiledGraph(GraphTopology graph, OperatorProfile profile) implements GraphTopology {
  @Override
  public int vertexLimit() {
    return graph.vertexLimit();
  }

  @Override
  public boolean isVisible(int vertex) {
    return graph.isVisible(vertex);
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    int before = out.count();
    graph.expand(vertices, count, filter, out);
    profile.addEdges(out.count() - before);
  }

  @Override
  public long expansionCost(int vertex, EdgeFilter filter, long most) {
    return graph.expansionCost(vertex, filter, most);
  }
}
