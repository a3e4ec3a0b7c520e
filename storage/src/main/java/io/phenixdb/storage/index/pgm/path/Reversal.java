package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A graph as a search from the target of paths sees it.
 *
 * @param graph gives the edges that lead to a vertex, when it is expanded with {@code edges}
 * @param ends the vertices that stand for the target and at which a path may end
 */
record Reversal(GraphTopology graph, EdgeFilter edges, List<Integer> ends) {
  /** Null if a search has no target, or if its edges cannot be followed backward. */
  static @Nullable Reversal of(GraphTopology graph, PathSearch search, int source) {
    int target = search.target();
    if (target == PathSearch.ANYWHERE) {
      return null;
    }
    return graph instanceof PatternTopology pattern
        ? pattern.reversal(search, source)
        : new Reversal(
            graph,
            search.edges().reversed(),
            graph.isVisible(target) ? List.of(target) : List.of());
  }

  /** The same over a view of its graph. */
  Reversal over(GraphTopology view) {
    return new Reversal(view, edges, ends);
  }
}
