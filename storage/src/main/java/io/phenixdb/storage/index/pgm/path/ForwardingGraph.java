package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;

/** A view of another graph, which has that graph's vertices and costs unless it overrides them. */
public interface ForwardingGraph extends GraphTopology {
  /** The underlying graph. */
  GraphTopology graph();

  @Override
  default int vertexLimit() {
    return graph().vertexLimit();
  }

  @Override
  default boolean isVisible(int vertex) {
    return graph().isVisible(vertex);
  }

  @Override
  default long expansionCost(int vertex, EdgeFilter filter, long most) {
    return graph().expansionCost(vertex, filter, most);
  }
}
