package io.phenixdb.storage.index.pgm.path;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best walk to a target by Dijkstra's algorithm from both ends (Pohl, 1971). Without
 * weights this is breadth-first search from both ends. The side that will have done less work goes
 * next, so a vertex with many edges is expanded last. The walk is the same for the same rows.
 *
 * <p>The sides have met every walk that costs less than the sum of their radii. Used once.
 */
final class BidirectionalSearch {
  private static final int FIRST_COUNTED_EDGES = 1024;

  private final GraphTopology graph;
  private final PathSearch search;
  private final SearchSide forward;
  private final @Nullable SearchSide backward;

  /** The labels at which the best walk so far passes from one side to the other, or -1. */
  private int forwardLabel = -1;

  private int backwardLabel = -1;
  private double best;

  /**
   * A search.
   *
   * @param reversal null to search from the source alone
   */
  BidirectionalSearch(
      GraphTopology graph, @Nullable Reversal reversal, PathSearch search, int source) {
    this.graph = graph;
    this.search = search;
    this.forward = new SearchSide(graph, search.edges(), search, true);
    if (reversal == null) {
      this.backward = null;
    } else {
      this.backward = new SearchSide(reversal.graph(), reversal.edges(), search, false);
      reversal.ends().forEach(backward::start);
    }
    meetFromSource(forward.start(source));
  }

  /** The best walk, or null if there is none. */
  @Nullable GraphPath bestWalk() {
    while (!isExhausted() && !isBestKnown()) {
      advance(true);
    }
    if (forwardLabel < 0) {
      return null;
    }
    GraphPath path = new GraphPath();
    forward.tree().copyTo(forwardLabel, forward.hops(forwardLabel), path);
    if (backward != null) {
      backward.tree().appendReversed(backwardLabel, path);
    }
    return path;
  }

  /** Searches until the edges of all best walks are met; false if there is no walk. */
  boolean meetBestWalks() {
    while (!isExhausted() && (forwardLabel < 0 || best > radius())) {
      advance(false);
    }
    return forwardLabel >= 0;
  }

  /** Searches until the work has doubled. */
  void doubleWork() {
    long wanted = 2 * work();
    while (!isExhausted() && work() <= wanted) {
      advance(false);
    }
  }

  /** Whether the edges of all walks are met. */
  boolean isExhausted() {
    return !forward.isOpen()
        || (backward != null && !backward.isOpen())
        || (!search.isWeighted() && radius() >= search.maxHops());
  }

  /**
   * The edges of all walks below this cost are met, and without weights also of those that equal
   * it. Both sides must be open.
   */
  double radius() {
    return forward.radius() + (backward == null ? 0 : backward.radius());
  }

  private long work() {
    return forward.work() + (backward == null ? 0 : backward.work());
  }

  private boolean isBestKnown() {
    return forwardLabel >= 0 && best <= radius() + (search.isWeighted() ? 0 : 1);
  }

  /** Expands the frontier of one side. */
  private void advance(boolean untilBestIsKnown) {
    boolean ahead = backward == null || isForwardCheaper(backward);
    SearchSide side = ahead ? forward : requireNonNull(backward);
    side.openFrontier();
    if (isExhausted()) {
      return;
    }
    IntPredicate added =
        label ->
            (ahead ? meetFromSource(label) : meetFromTarget(side, label))
                && untilBestIsKnown
                && isBestKnown();
    while (side.hasFrontier() && !(untilBestIsKnown && isBestKnown())) {
      search.guard().check();
      search
          .guard()
          .hold(
              graph.memoryBytes()
                  + forward.memoryBytes()
                  + (backward == null ? 0 : backward.memoryBytes()));
      side.expandChunk(added);
    }
  }

  /** Counts edges only as far as it takes to tell. */
  private boolean isForwardCheaper(SearchSide other) {
    for (long most = FIRST_COUNTED_EDGES; ; most *= 4) {
      long ahead = forward.load(most);
      long behind = other.load(most);
      if (Math.min(ahead, behind) <= most) {
        return ahead <= behind;
      }
    }
  }

  /** Joins a new forward label to the other side; true if that gives a better walk. */
  private boolean meetFromSource(int label) {
    int vertex = forward.tree().vertex(label);
    if (backward == null) {
      return forward.hops(label) >= search.minHops()
          && search.endsAt(vertex)
          && offer(label, -1, forward.cost(label));
    }
    boolean better = false;
    for (int other = backward.newestAt(vertex); other >= 0; other = backward.older(other)) {
      better |= join(label, backward, other);
    }
    return better;
  }

  private boolean meetFromTarget(SearchSide side, int label) {
    int vertex = side.tree().vertex(label);
    boolean better = false;
    for (int other = forward.newestAt(vertex); other >= 0; other = forward.older(other)) {
      better |= join(other, side, label);
    }
    return better;
  }

  private boolean join(int ahead, SearchSide side, int behind) {
    int hops = forward.hops(ahead) + side.hops(behind);
    return hops >= search.minHops()
        && hops <= search.maxHops()
        && offer(ahead, behind, forward.cost(ahead) + side.cost(behind));
  }

  private boolean offer(int ahead, int behind, double cost) {
    if (forwardLabel >= 0 && cost >= best) {
      return false;
    }
    forwardLabel = ahead;
    backwardLabel = behind;
    best = cost;
    return true;
  }
}
