package io.phenixdb.storage.index.pgm.path;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a path search (ISO/IEC 9075-16 path search prefixes and modes).
 *
 * @param edges which edges each step follows
 * @param minHops fewest edges, at least 0
 * @param maxHops most edges, or {@link #UNBOUNDED}; unbounded needs a selector or a restrictive
 *     mode
 * @param selector how many of the matching paths per (source, destination) pair
 * @param count the k of ANY_K and SHORTEST_K, else 1
 * @param mode which repetitions are allowed
 * @param destination accepts end vertices, or null for any vertex
 * @param target the only end vertex wanted, or {@link #ANYWHERE}; {@code destination} accepts it
 * @param maxPaths bound on paths kept or enumerated in memory; beyond it the search fails with
 *     53200
 * @param costs for {@link Selector#CHEAPEST_K}, else null
 * @param guard asked whether the search may go on and hold this much memory
 */
public record PathSearch(
    EdgeFilter edges,
    int minHops,
    int maxHops,
    Selector selector,
    int count,
    Mode mode,
    @Nullable IntPredicate destination,
    int target,
    long maxPaths,
    @Nullable EdgeCosts costs,
    SearchGuard guard) {

  /** No only end. */
  public static final int ANYWHERE = -1;

  /** No upper bound on the number of edges. */
  public static final int UNBOUNDED = Integer.MAX_VALUE;

  /** Whether a path may end at a vertex. */
  boolean endsAt(int vertex) {
    return destination == null || destination.test(vertex);
  }

  /** The most paths to one destination, for a selector that limits them by number. */
  int wanted() {
    return switch (selector) {
      case ANY_K, SHORTEST_K, CHEAPEST_K -> count;
      case ALL, ANY, ANY_SHORTEST, ALL_SHORTEST -> 1;
    };
  }

  /** Whether paths are ranked by their costs, and not by their lengths. */
  boolean isWeighted() {
    return selector == Selector.CHEAPEST_K;
  }

  /** What an edge adds to the rank of a path; NaN if it must not be followed. */
  double cost(int edgeTable, long edgeRow, int vertex) {
    return isWeighted() ? requireNonNull(costs).of(edgeTable, edgeRow, vertex) : 1;
  }

  /** The rank of a path. */
  double cost(GraphPath path) {
    double total = 0;
    for (int i = 0; i < path.length(); i++) {
      total += cost(path.edgeTables()[i], path.edgeRows()[i], path.vertices()[i + 1]);
    }
    return total;
  }

  /** The search for one of the destinations. */
  PathSearch to(int end, GraphTopology graph) {
    IntPredicate only = vertex -> graph.base(vertex) == end && endsAt(vertex);
    return new PathSearch(
        edges, minHops, maxHops, selector, count, mode, only, end, maxPaths, costs, guard);
  }

  /** The search for at least one more edge after some hops. */
  PathSearch after(int hops) {
    int least = Math.max(1, minHops - hops);
    int most = maxHops == UNBOUNDED ? UNBOUNDED : maxHops - hops;
    return new PathSearch(
        edges, least, most, selector, count, mode, destination, target, maxPaths, costs, guard);
  }

  /** The search as a part of another one, whose memory counts too. */
  PathSearch holding(LongSupplier otherBytes) {
    SearchGuard both =
        new SearchGuard() {
          @Override
          public void check() {
            guard.check();
          }

          @Override
          public void hold(long bytes) {
            guard.hold(bytes + otherBytes.getAsLong());
          }
        };
    return new PathSearch(
        edges, minHops, maxHops, selector, count, mode, destination, target, maxPaths, costs, both);
  }

  /** Which of the matching paths between two vertices are returned. */
  public enum Selector {
    ALL,
    ANY,
    ANY_K,
    ANY_SHORTEST,
    ALL_SHORTEST,
    SHORTEST_K,
    /** The count cheapest. */
    CHEAPEST_K
  }

  /** Which repetitions a path may hold. */
  public enum Mode {
    /** Any. */
    WALK,
    /** No edge twice. */
    TRAIL,
    /** No vertex twice. */
    ACYCLIC,
    /** No vertex twice, but the first may equal the last. */
    SIMPLE
  }
}
