package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.ForwardingGraph;

/** A graph that counts the edges that are read of it, for EXPLAIN ANALYZE. */
record ProfiledGraph(GraphTopology graph, OperatorProfile profile) implements ForwardingGraph {
  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    int before = out.count();
    graph.expand(vertices, count, filter, out);
    profile.addEdges(out.count() - before);
  }
}
