package io.phenixdb.storage.index.vector;

import java.util.function.DoublePredicate;
import java.util.stream.LongStream;

/** Ranks rows exactly, a batch at a time. Used for one search. */
final class ExactScan {
  private static final int BATCH = 256;

  private final VectorStore store;
  private final Ranking ranking;
  private final RowFilter filter;
  private final NearestRows found;
  private final DoublePredicate isNear;
  private final RowRanker ranker;
  private final long[] batch = new long[BATCH];
  private int pending;
  private long ranked;

  private ExactScan(
      VectorStore store,
      Ranking ranking,
      RowFilter filter,
      NearestRows found,
      DoublePredicate isNear) {
    this.store = store;
    this.ranking = ranking;
    this.filter = filter;
    this.found = found;
    this.isNear = isNear;
    this.ranker = new RowRanker(store);
  }

  /** For the k nearest rows. A rank of NaN counts, because it may be all there is. */
  static ExactScan nearest(VectorStore store, Ranking ranking, int k, RowFilter filter) {
    NearestRows found = new NearestRows(k);
    return new ExactScan(store, ranking, filter, found, rank -> !(rank > found.bound()));
  }

  static ExactScan within(VectorStore store, Ranking ranking, double radius, RowFilter filter) {
    return new ExactScan(
        store,
        ranking,
        filter,
        new NearestRows(Integer.MAX_VALUE - 8),
        rank -> ranking.distance(rank) <= radius);
  }

  /** Scans distinct rows, and skips those that the store does not hold. */
  VectorMatches over(LongStream rowIds) {
    store
        .vectors()
        .inReadingOrder(rowIds)
        .forEach(rowId -> {
          batch[pending++] = rowId;
          if (pending == BATCH) {
            flush();
          }
        });
    flush();
    return found.drain(ranking, ranked, ranked);
  }

  private void flush() {
    SearchCancellation.check();
    double[] ranks = ranker.rank(ranking, batch, pending);
    for (int i = 0; i < pending; i++) {
      if (isNear.test(ranks[i]) && store.find(batch[i]) >= 0 && filter.accepts(batch[i])) {
        found.offer(ranks[i], batch[i]);
      }
    }
    ranked += pending;
    pending = 0;
  }
}
