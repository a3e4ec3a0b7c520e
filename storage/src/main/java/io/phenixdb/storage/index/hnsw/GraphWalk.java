package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchCancellation;
import io.phenixdb.storage.index.vector.SlotRanker;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One walk through the links at a time, with the memory that it needs. Confined to one thread;
 * walks that end may be used again.
 *
 * <p>The walk itself goes over every node, removed and unaccepted ones too, for they lead on; only
 * accepted rows are collected.
 */
final class GraphWalk {
  private final VectorStore store;
  private final LinkGraph graph;
  private final SlotHeap open = SlotHeap.nearestFirst();
  private final SlotHeap nearest = SlotHeap.farthestFirst();
  private final VisitedNodes met = new VisitedNodes();
  private final SlotRanker ranker;
  private final int[] links;
  private final long[] rowIds;
  private int[] visited = {};
  private int[] collected = {};
  private int epoch;
  private int avoided = LinkGraph.NONE;

  /** See {@link WalkEffort#within}. */
  private double within;

  private long ranked;
  private long offered;
  private long accepted;

  GraphWalk(VectorStore store, LinkGraph graph) {
    this.store = store;
    this.graph = graph;
    this.ranker = new SlotRanker(store);
    this.links = new int[graph.capacity(0)];
    this.rowIds = new long[links.length];
  }

  /** Vectors ranked since {@link #begin}. */
  long ranked() {
    return ranked;
  }

  /** The share of the rows met that were accepted, at least one row assumed. */
  double acceptedShare() {
    return (accepted + 1.0) / (offered + 1.0);
  }

  /** Forgets what was visited. */
  void begin() {
    int end = store.end();
    if (visited.length < end) {
      visited = new int[Math.max(end, visited.length + visited.length / 2)];
      collected = new int[visited.length];
      epoch = 0;
    }
    if (++epoch == 0) {
      Arrays.fill(visited, 0);
      Arrays.fill(collected, 0);
      epoch = 1;
    }
    met.clear();
    ranked = 0;
    offered = 0;
    accepted = 0;
    avoided = LinkGraph.NONE;
  }

  /**
   * Walks around a node as if it were not there: when its own vector is the query, its links would
   * lead to just what is sought.
   */
  void avoid(int slot) {
    avoided = slot;
    visited[slot] = epoch;
  }

  /**
   * Offers slots that may not be nodes yet; those that become nodes meanwhile are not offered again
   * by {@link #search}.
   */
  void collect(int[] slots, int from, int to, Ranking ranking, RowFilter filter, NearestRows rows) {
    for (int i = from; i < to; i++) {
      if ((i & 0xffff) == 0) {
        SearchCancellation.check();
      }
      store.offer(slots[i], ranking, filter, rows);
      if (slots[i] < collected.length) {
        collected[slots[i]] = epoch;
      }
    }
  }

  private boolean visit(int slot) {
    if (slot >= visited.length) {
      // A node of after begin(): searches that need it find it in the fresh list.
      return false;
    }
    boolean first = visited[slot] != epoch;
    visited[slot] = epoch;
    return first;
  }

  /**
   * Walks down from the entry to above a level; {@link #search} goes on with all nodes that were
   * met, level by level.
   */
  void descend(Ranking ranking, LinkGraph.Entry entry, int toLevel, WalkEffort effort) {
    int slot = entry.slot();
    if (visit(slot)) {
      long rowId = store.rowId(slot);
      met.add(slot, rowId, store.rank(ranking, slot));
    } else if (slot == avoided) {
      met.add(slot, VectorStore.EMPTY, Double.POSITIVE_INFINITY); // The way leads on from it.
    }
    for (int level = entry.level(); level > toLevel; level--) {
      search(ranking, level, effort, RowFilter.ALL, null);
    }
  }

  /**
   * The nearest nodes on a level (algorithm 2).
   *
   * @param filter decides which rows {@code rows} is offered
   * @param rows collects accepted rows, or null
   * @return the nearest nodes, whatever they are, in no order
   */
  SlotHeap search(
      Ranking ranking, int level, WalkEffort effort, RowFilter filter, @Nullable NearestRows rows) {
    open.clear();
    nearest.clear();
    within = Double.NEGATIVE_INFINITY;
    for (int i = met.count() - 1; i >= 0; i--) { // The last are the nearest, and keep others out.
      meet(met.slot(i), met.rowId(i), met.rank(i), effort, filter, rows);
    }
    for (int steps = 0; open.size() > 0 && goesOn(effort, steps); steps++) {
      if ((steps & 0x3ff) == 0) {
        SearchCancellation.check();
      }
      int slot = open.topSlot();
      open.pop();
      int count = visitAll(graph.links(slot, level, links));
      double[] ranks = ranker.rank(ranking, links, count);
      ranked += count;
      for (int i = 0; i < count; i++) {
        meet(links[i], rowIds[i], ranks[i], effort, filter, rows);
        if (level > 0) {
          met.add(links[i], rowIds[i], ranks[i]);
        }
      }
    }
    return nearest;
  }

  private boolean goesOn(WalkEffort effort, int steps) {
    double next = open.topRank();
    return nearest.size() < effort.nodes()
        || next <= nearest.topRank()
        || (next < within && steps < effort.mostSteps());
  }

  /** Visits the first links; keeps those that were not visited before, with their rows. */
  private int visitAll(int count) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (visit(links[i])) {
        rowIds[kept] = store.rowId(links[i]);
        links[kept++] = links[i];
      }
    }
    return kept;
  }

  private void meet(
      int slot,
      long rowId,
      double rank,
      WalkEffort effort,
      RowFilter filter,
      @Nullable NearestRows rows) {
    if (nearest.size() < effort.nodes() || rank < nearest.topRank()) {
      nearest.push(rank, slot);
      if (nearest.size() > effort.nodes()) {
        nearest.pop();
      }
    } else if (!(rank < within)) {
      return;
    }
    open.push(rank, slot);
    if (rows != null
        && rowId != VectorStore.EMPTY
        && collected[slot] != epoch
        && store.holds(slot, rowId)) {
      offered++;
      if (filter.accepts(rowId)) {
        accepted++;
        rows.offer(rank, rowId);
        within = effort.within(rows.bound());
      }
    }
  }
}
