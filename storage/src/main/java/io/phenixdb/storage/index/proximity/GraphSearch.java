package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SlotRanker;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;

/**
 * One search: a walk by coarse codes, better estimates from the full codes for its best nodes, and
 * the exact ranking of the candidates that those cannot rule out. Reusable; confined to one thread.
 */
final class GraphSearch {
  /** Standard errors by which an estimate is lowered before it rules a candidate out. */
  private static final double SLACK = 1.5;

  /** Candidates that are ranked together after the first k. */
  private static final int TOGETHER = 4;

  /** Nodes whose full codes are read, for each row that is wanted. */
  private static final int REFINED_PER_ROW = 4;

  private final VectorStore store;
  private final CodeSpace space;
  private final Nodes nodes;
  private final Query query;
  private final BeamSearch beam;
  private final SlotRanker ranker;
  private Codes.Batch refined;

  /** See {@link NodeKey}. */
  private long[] candidates = {};

  private int[] slots = new int[64];
  private long[] rowIds = new long[64];
  private int pending;

  /** Rows that were offered. A row that is removed and added again has two nodes. */
  private long[] offered = new long[64];

  private int offeredCount;
  private int ranked;
  private int rejected;

  GraphSearch(VectorStore store, CodeSpace space, Query query, Nodes nodes) {
    this.store = store;
    this.space = space;
    this.nodes = nodes;
    this.query = query;
    this.beam = new BeamSearch(nodes);
    this.refined = nodes.full().new Batch(0);
    this.ranker = new SlotRanker(store);
  }

  /**
   * Walks to the candidates for k rows.
   *
   * @param avoided a node to leave out, or {@link Nodes#NONE}
   */
  void walk(Ranking ranking, int k, int[] entries, float reach, int avoided) {
    offeredCount = 0;
    ranked = 0;
    rejected = 0;
    beam.begin(Math.max(k, HeldBackQueries.K), reach);
    if (avoided != Nodes.NONE) {
      beam.avoid(avoided);
    }
    if (query.prepare(ranking.query())) {
      beam.run(query.coarse(), entries);
    }
  }

  /**
   * Offers the rows of the candidates that count.
   *
   * @return false if the walk found too few of them for the result to be trusted
   */
  boolean rankCandidates(Ranking ranking, RowFilter filter, NearestRows nearest) {
    double errorPerDistance =
        2 * SLACK * Codes.RELATIVE_ERROR * Math.sqrt(query.full().offset() / space.length());
    double cutoff = Double.POSITIVE_INFINITY;
    int count = refine(REFINED_PER_ROW * Math.max(nearest.limit(), HeldBackQueries.K));
    int wanted = Math.min(count, nearest.limit());
    for (int place = 0; place < count && NodeKey.estimate(candidates[place]) <= cutoff; place++) {
      int node = NodeKey.node(candidates[place]);
      add(nodes.slot(node), nodes.rowId(node));
      if (pending == wanted) {
        settle(ranking, filter, nearest);
        double bound = Math.max(0, space.squaredDistance(nearest.bound()));
        cutoff = nearest.complete() ? bound + errorPerDistance * Math.sqrt(bound) : cutoff;
        wanted = TOGETHER;
      }
    }
    settle(ranking, filter, nearest);
    return nearest.complete() && rejected <= Math.max(nearest.limit(), HeldBackQueries.K) / 2;
  }

  /** Puts at most so many of the beam's nodes in the order of their full codes' estimates. */
  private int refine(int most) {
    if (candidates.length < most) {
      candidates = new long[most];
      refined = nodes.full().new Batch(most);
    }
    int count = Math.min(most, beam.size());
    for (int i = 0; i < count; i++) {
      refined.members[i] = beam.node(i);
    }
    refined.estimateDistances(query.full(), count);
    for (int i = 0; i < count; i++) {
      NodeKey.insert(candidates, i, NodeKey.of(refined.estimates[i], refined.members[i]));
    }
    return count;
  }

  /** Offers the rows that are no nodes yet. */
  void rankBacklog(Backlog backlog, Ranking ranking, RowFilter filter, NearestRows nearest) {
    for (int i = 0; i < backlog.count(); i++) {
      add(backlog.slot(i), backlog.rowId(i));
    }
    settle(ranking, filter, nearest);
  }

  private void add(int slot, long rowId) {
    if (pending == slots.length) {
      slots = Arrays.copyOf(slots, 2 * pending);
      rowIds = Arrays.copyOf(rowIds, 2 * pending);
    }
    slots[pending] = slot;
    rowIds[pending++] = rowId;
  }

  private void settle(Ranking ranking, RowFilter filter, NearestRows nearest) {
    int count = pending;
    pending = 0;
    ranked += count;
    double[] ranks = ranker.rank(ranking, slots, count);
    for (int i = 0; i < count; i++) {
      if (!nearest.wants(ranks[i], rowIds[i])) {
        continue;
      }
      if (!store.holds(slots[i], rowIds[i]) || !filter.accepts(rowIds[i])) {
        rejected++;
      } else if (isFirstOffer(rowIds[i])) {
        nearest.offer(ranks[i], rowIds[i]);
      }
    }
  }

  private boolean isFirstOffer(long rowId) {
    for (int i = 0; i < offeredCount; i++) {
      if (offered[i] == rowId) {
        return false;
      }
    }
    if (offeredCount == offered.length) {
      offered = Arrays.copyOf(offered, 2 * offeredCount);
    }
    offered[offeredCount++] = rowId;
    return true;
  }

  /** Codes that the search has read. */
  int estimated() {
    return beam.estimated();
  }

  /** Vectors that the search has ranked exactly. */
  int ranked() {
    return ranked;
  }
}
