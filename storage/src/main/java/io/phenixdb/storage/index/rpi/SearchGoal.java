package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import org.jspecify.annotations.Nullable;

/**
 * What a pass over the tree is for.
 *
 * @param filter rows that may count
 * @param asked what they must pass too, or null
 * @param mostAsked rows about which {@code asked} may be asked
 * @param nearest receives the rows
 */
record SearchGoal(
    Ranking ranking,
    RowFilter filter,
    @Nullable BatchFilter asked,
    long mostAsked,
    NearestRows nearest) {

  /** A search with a filter that has been put to all rows, or that accepts all. */
  static SearchGoal of(Ranking ranking, RowFilter filter, NearestRows nearest) {
    return new SearchGoal(ranking, filter, null, 0, nearest);
  }

  /** About the share of all rows that counts, above 0. */
  double share() {
    return asked == null ? filter.share() : asked.share();
  }
}
