package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.LongIds;
import java.util.BitSet;

/**
 * Limits a search for the k best walks to k walks into each state and to each destination. A state
 * is a vertex and the hops that matter for the bounds. The k best walks to a state extend k best
 * walks to its predecessors, so no others are needed.
 *
 * <p>A walk that breaks the path mode is the last to enter its state. It still reaches every
 * destination that later walks would, and tells {@link RestrictedPaths} to search again for those.
 * Confined to one thread.
 */
final class WalkCounts {
  private final GraphTopology graph;
  private final PathSearch search;
  private final PathTree tree;

  /** Walks with at least this many hops share their states. */
  private final int countedHops;

  private final LongIds entries = new LongIds();
  private final LongIds reported = new LongIds();
  private final BitSet broken = new BitSet();
  private boolean complete;

  WalkCounts(GraphTopology graph, PathSearch search, PathTree tree) {
    this.graph = graph;
    this.search = search;
    this.tree = tree;
    this.countedHops =
        search.isWeighted() && search.maxHops() != PathSearch.UNBOUNDED
            ? search.maxHops()
            : search.minHops();
  }

  /** Whether another walk may enter a state. */
  boolean isOpen(int vertex, int hops) {
    return entries.get(state(vertex, hops)) < search.wanted();
  }

  /** Counts a walk into its state, which must be open. */
  void enter(int node, int hops) {
    long state = state(tree.vertex(node), hops);
    if (search.wanted() == 1) {
      entries.put(state, 1);
    } else if (hops > 0 && (broken.get(tree.parent(node)) || tree.repeats(node, search.mode()))) {
      broken.set(node);
      entries.put(state, search.wanted());
    } else {
      entries.put(state, Math.max(0, entries.get(state)) + 1);
    }
  }

  /** Counts a walk as a result; false if it is none. */
  boolean report(int node, int hops) {
    int vertex = tree.vertex(node);
    if (hops < search.minHops() || !search.endsAt(vertex)) {
      return false;
    }
    int end = graph.base(vertex);
    int times = Math.max(0, reported.get(end));
    if (times == search.wanted()) {
      return false;
    }
    reported.put(end, times + 1);
    complete = times + 1 == search.wanted() && end == search.target();
    return true;
  }

  /** Whether the target has all its walks. */
  boolean isComplete() {
    return complete;
  }

  long memoryBytes() {
    return entries.memoryBytes() + reported.memoryBytes() + broken.size() / Byte.SIZE;
  }

  private long state(int vertex, int hops) {
    return (long) Math.min(hops, countedHops) << 32 | vertex;
  }
}
