package io.phenixdb.storage.table;

import java.util.Collections;
import java.util.NavigableSet;

/**
 * The timestamps at which rows may be read, now or later. It stays true as snapshots come and go.
 *
 * @param allFrom every timestamp from this one on may be read
 * @param older the snapshots before that, which are not changed any more
 */
public record LiveSnapshots(long allFrom, NavigableSet<Long> older) {
  /** Any timestamp may be read. */
  public static final LiveSnapshots UNKNOWN = new LiveSnapshots(0, Collections.emptyNavigableSet());

  /** Whether any of them sees a row version. */
  public boolean see(long begin, long end) {
    return end > allFrom || (older.ceiling(begin) instanceof Long snapshot && snapshot < end);
  }
}
