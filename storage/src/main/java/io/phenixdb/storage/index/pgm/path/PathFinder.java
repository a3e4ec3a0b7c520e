package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.PathSearch.Mode;
import io.phenixdb.storage.index.pgm.path.PathSearch.Selector;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * Finds paths as a {@link PathSearch} says, choosing the algorithm.
 *
 * <table>
 *   <caption>Algorithms</caption>
 *   <tr><td>ALL</td><td>{@link DepthFirstPaths}, with one path in memory</td></tr>
 *   <tr><td>ANY, ANY SHORTEST, ANY k, SHORTEST k</td><td>{@link LevelwisePaths}</td></tr>
 *   <tr><td>ALL SHORTEST</td><td>{@link ShortestPathDag}</td></tr>
 *   <tr><td>CHEAPEST k</td><td>{@link CheapestPaths}</td></tr>
 *   <tr><td>One walk to a target</td><td>{@link BidirectionalSearch}</td></tr>
 *   <tr><td>Several walks to a target</td><td>The algorithm of the selector, over the {@link
 *       ExploredGraph} of a bidirectional search</td></tr>
 * </table>
 *
 * <p>All but the first find walks. {@link RestrictedPaths} applies the other modes to them.
 */
public final class PathFinder {
  /** With more hops, the enumeration of all paths would hold much of the graph before its first. */
  private static final int MOST_EXPLORED_HOPS = 8;

  /** So many edges are read sooner than a search from both ends is set up. */
  private static final int FEW_EDGES = 64;

  private PathFinder() {}

  /**
   * The paths from one source. Those of a search without a target are found as they are asked for.
   *
   * @throws DatabaseException 22023 for a search that could not end, and as {@link
   *     PathIterator#next}
   */
  public static PathIterator open(GraphTopology graph, PathSearch search, int source) {
    check(search);
    if (search.maxHops() < search.minHops() || !graph.isVisible(source)) {
      return PathIterator.NONE;
    }
    if (search.selector() == Selector.ALL) {
      return gainsFromBothEnds(graph, search, source)
              && Reversal.of(graph, search, source) instanceof Reversal reversal
          ? ExploredGraph.walks(graph, reversal, search, source)
          : new DepthFirstPaths(graph, search, source);
    }
    return search.mode() == Mode.WALK
        ? walks(graph, search, source)
        : new RestrictedPaths(graph, search, source);
  }

  /** Whether the enumeration of all paths to a target should first explore from both ends. */
  private static boolean gainsFromBothEnds(GraphTopology graph, PathSearch search, int source) {
    return search.target() != PathSearch.ANYWHERE
        && search.maxHops() <= MOST_EXPLORED_HOPS
        && (search.maxHops() > 1
            || graph.expansionCost(source, search.edges(), FEW_EDGES) > FEW_EDGES);
  }

  /** The best walks, searched from both ends where that is possible. */
  static PathIterator walks(GraphTopology graph, PathSearch search, int source) {
    if (!(Reversal.of(graph, search, source) instanceof Reversal reversal)) {
      return walksFromSource(graph, search, source);
    }
    if (search.wanted() > 1 || search.selector() == Selector.ALL_SHORTEST) {
      return ExploredGraph.walks(graph, reversal, search, source);
    }
    Iterator<GraphPath> best =
        Stream.ofNullable(new BidirectionalSearch(graph, reversal, search, source).bestWalk())
            .iterator();
    return () -> best.hasNext() ? best.next() : null;
  }

  static PathIterator walksFromSource(GraphTopology graph, PathSearch search, int source) {
    return switch (search.selector()) {
      case ALL -> new DepthFirstPaths(graph, search, source);
      case ANY, ANY_SHORTEST, ANY_K, SHORTEST_K -> new LevelwisePaths(graph, search, source);
      case ALL_SHORTEST -> new ShortestPathDag(graph, search, source);
      case CHEAPEST_K -> new CheapestPaths(graph, search, source);
    };
  }

  private static void check(PathSearch search) {
    if (search.minHops() < 0 || search.count() < 1) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "a path search for "
              + search.count()
              + " paths of at least "
              + search.minHops()
              + " edges is not possible");
    }
    if (search.selector() == Selector.ALL
        && search.mode() == Mode.WALK
        && search.maxHops() == PathSearch.UNBOUNDED) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "an unbounded quantifier matches endlessly many walks: bound it, or ask for TRAIL,"
              + " ACYCLIC, SIMPLE, ANY or SHORTEST");
    }
  }
}
