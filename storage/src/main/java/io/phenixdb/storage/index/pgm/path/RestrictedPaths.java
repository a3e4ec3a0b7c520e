package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The best paths under a restrictive mode. They are the best walks, as long as those obey the mode.
 * Only a destination for which one does not is searched again, by {@link YenPaths}, after all
 * others.
 */
final class RestrictedPaths implements PathIterator {
  private static final int CHECK_MASK = (1 << 10) - 1;
  private static final int BYTES_A_STEP = 48;

  private final GraphTopology graph;
  private final PathSearch search;
  private final int source;
  private final boolean allShortest;
  private PathIterator walks;

  /** The destinations with a selected walk that breaks the mode, in the order of discovery. */
  private final Set<Integer> broken = new LinkedHashSet<>();

  /** The results so far by destination, if it can have several; for ALL SHORTEST, empty sets. */
  private final Map<Integer, Set<List<PathStep>>> results = new HashMap<>();

  private long heldBytes;
  private int steps;

  /** The search for the current broken destination. */
  private PathIterator repair = PathIterator.NONE;

  private Set<List<PathStep>> known = Set.of();
  private long missing;

  RestrictedPaths(GraphTopology graph, PathSearch search, int source) {
    this.graph = graph;
    this.search = search.holding(() -> heldBytes);
    this.source = source;
    this.allShortest = search.selector() == PathSearch.Selector.ALL_SHORTEST;
    this.walks = PathFinder.walks(graph, this.search, source);
  }

  @Override
  public @Nullable GraphPath next() {
    while (walks.next() instanceof GraphPath walk) {
      if (accepts(walk)) {
        return walk;
      }
    }
    walks = PathIterator.NONE;
    do {
      while (missing > 0 && repair.next() instanceof GraphPath path) {
        if (known.isEmpty() || !known.contains(PathStep.all(path))) {
          missing--;
          return path;
        }
      }
    } while (openRepair());
    return null;
  }

  private boolean accepts(GraphPath walk) {
    if ((steps++ & CHECK_MASK) == 0) {
      search.guard().check();
    }
    int end = graph.base(walk.lastVertex());
    if (!allShortest && broken.contains(end)) {
      return false;
    }
    if (!UsedElements.allows(graph, search.mode(), walk)) {
      broken.add(end);
      if (!allShortest && end == search.target()) {
        walks = PathIterator.NONE;
      }
      return false;
    }
    if (allShortest) {
      heldBytes += results.putIfAbsent(end, Set.of()) == null ? BYTES_A_STEP : 0;
    } else if (search.wanted() > 1) {
      results.computeIfAbsent(end, _ -> new HashSet<>()).add(PathStep.all(walk));
      heldBytes += BYTES_A_STEP * (walk.length() + 2L);
    }
    return true;
  }

  /** Begins the search for the next broken destination; false if there is none. */
  private boolean openRepair() {
    missing = 0;
    if (broken.isEmpty()) {
      return false;
    }
    int end = broken.iterator().next();
    broken.remove(end);
    // If one shortest walk obeys the mode, all shortest paths were among the walks.
    if (!allShortest || !results.containsKey(end)) {
      known = results.getOrDefault(end, Set.of());
      missing = allShortest ? Long.MAX_VALUE : search.wanted() - known.size();
      repair = new YenPaths(graph, search.to(end, graph), source);
    }
    return true;
  }
}
