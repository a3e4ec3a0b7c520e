package io.phenixdb.storage.index.vector;

import org.jspecify.annotations.Nullable;

/**
 * The query, the filters and the result collector of a vector search.
 *
 * @param filter rows that may count
 * @param asked what they must pass too, or null
 * @param mostAsked rows about which {@code asked} may be asked
 * @param nearest receives the rows
 */
public record SearchGoal(
    Ranking ranking,
    RowFilter filter,
    @Nullable BatchFilter asked,
    long mostAsked,
    NearestRows nearest) {

  /** A search for k of an index's {@code size} rows, which asks a filter about its candidates. */
  public static SearchGoal asking(
      Ranking ranking, RowFilter filter, BatchFilter asked, int k, long size) {
    return new SearchGoal(ranking, filter, asked, asked.budget(size), new NearestRows(k));
  }

  /** A search with a filter that has been put to all rows, or that accepts all. */
  public static SearchGoal of(Ranking ranking, RowFilter filter, NearestRows nearest) {
    return new SearchGoal(ranking, filter, null, 0, nearest);
  }

  /** The same search for another number of rows. */
  public SearchGoal withLimit(int k) {
    return new SearchGoal(ranking, filter, asked, mostAsked, new NearestRows(k));
  }

  /** About the share of all rows that counts, above 0. */
  public double share() {
    return asked == null ? filter.share() : asked.share();
  }
}
