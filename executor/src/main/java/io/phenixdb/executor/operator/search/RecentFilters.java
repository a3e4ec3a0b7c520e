package io.phenixdb.executor.operator.search;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.operator.search.FilterIdentity.Asked;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.runtime.memory.Caches;
import org.jspecify.annotations.Nullable;

/**
 * Caches the rows that pass the filters of recent searches, with one bit for each row and at most
 * 64 MiB in all. Each database has one. Thread-safe.
 *
 * <p>Entries never become wrong, because row versions are immutable. Newer rows are tested on
 * demand, and deleted rows are invisible to searches.
 *
 * <p>A filter is cached only if its functions declare that it accepts the same rows for every
 * session at every time.
 */
public final class RecentFilters {
  private static final long MOST_BYTES = 64L << 20;

  /** An entry without its rows. */
  private static final int ENTRY_BYTES = 512;

  /**
   * Rows to which a filter can be put in the time that a search loses by not knowing who passes. So
   * many more searches than one must come for a filter on a larger table.
   */
  private static final int ROWS_FOR_A_SEARCH = 50_000;

  private final Cache<Record, Entry> entries =
      Caches.builder()
          .maximumWeight(MOST_BYTES)
          .weigher((Record key, Entry entry) -> entry.bytes())
          .build();

  private final SearchRoutes routes = new SearchRoutes();

  /**
   * The rows that pass a filter, of those that were committed before a row id.
   *
   * @param version of the table, for which they are complete
   * @param nextRowId what was committed later has this id or a larger one
   * @param readTo what {@code nextRowId} was when all rows were read; ids before it were of rows
   *     that stood then
   */
  record Passing(long version, long nextRowId, long readTo, RowIdSet rows) {}

  private record Entry(
      int searches, @Nullable Passing passing, @Nullable MemberDictionary dictionary) {
    int bytes() {
      long rows = passing == null ? 0 : passing.rows().memoryBytes();
      return (int)
          Math.min(
              Integer.MAX_VALUE,
              ENTRY_BYTES + rows + (dictionary == null ? 0 : dictionary.memoryBytes()));
    }
  }

  SearchRoutes routes() {
    return routes;
  }

  /** The dictionary of some members, or null. */
  @Nullable MemberDictionary find(MemberDictionary.Key key) {
    return entries.getIfPresent(key) instanceof Entry entry ? entry.dictionary() : null;
  }

  /** Remembers a dictionary, or accounts for its growth. */
  void put(MemberDictionary.Key key, MemberDictionary dictionary) {
    entries.put(key, new Entry(0, null, dictionary));
  }

  /** What is known about a filter, or null. */
  @Nullable Passing find(Asked filter) {
    Entry entry = entries.getIfPresent(filter);
    return entry == null ? null : entry.passing();
  }

  /** Remembers the rows that pass a filter. */
  void put(Asked filter, Passing passing) {
    passing.rows().keep();
    entries.put(filter, new Entry(0, passing, null));
  }

  /**
   * Counts a search with an uncached filter, and returns whether it is frequent enough to compute
   * all matching rows.
   *
   * @param rows of the table
   */
  boolean comesOften(Record filter, long rows) {
    Entry entry = entries.getIfPresent(filter);
    int searches = entry == null ? 0 : entry.searches();
    if (searches * (long) ROWS_FOR_A_SEARCH >= rows) {
      return true;
    }
    entries.put(filter, new Entry(searches + 1, null, null));
    return false;
  }
}
