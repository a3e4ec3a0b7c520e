package io.phenixdb.storage.index.vector;

import org.jspecify.annotations.Nullable;

/**
 * Finds the nearest rows that pass a filter among the nearest of all, for indexes that cannot ask
 * in between. For one search.
 */
final class SearchThenFilter {
  /** Nearest rows that are looked at for each one that should pass, and some more. */
  private static final double MARGIN = 1.3;

  private static final int MORE = 6;

  /** Nearest rows that are looked at for each one wanted at most. */
  private static final int MOST_FOR_EACH = 12;

  private static final int MOST = 4096;
  private static final int ATTEMPTS = 2;

  private final VectorIndex index;
  private final RowFilter filter;
  private final BatchFilter asked;

  SearchThenFilter(VectorIndex index, RowFilter filter, BatchFilter asked) {
    this.index = index;
    this.filter = filter;
    this.asked = asked;
  }

  /** The nearest rows that pass, or null when too few of the nearest do. */
  @Nullable VectorMatches nearest(float[] query, int k, SearchTarget target) {
    double share = asked.share();
    long scanned = 0;
    long ranked = 0;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long wanted = (long) Math.ceil(k * MARGIN / share) + MORE;
      if (wanted > Math.min(MOST, (long) k * MOST_FOR_EACH)) {
        return null;
      }
      VectorMatches all = index.nearest(query, (int) wanted, target, filter);
      scanned += all.vectorsScanned();
      ranked += all.vectorsRanked();
      int[] positions = new int[all.count()];
      int passing = asked.accepted(all.rowIds(), all.count(), positions);
      if (passing >= k || all.count() < wanted) {
        return new VectorMatches(all.rowIds(), all.distances(), all.count(), scanned, ranked)
            .select(positions, Math.min(k, passing));
      }
      share = (passing + 0.5) / (all.count() + 0.5);
    }
    return null;
  }
}
