package io.phenixdb.storage.table;

import java.util.Collections;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The timestamps at which rows may be read, now or later. It stays true as snapshots come and go.
 *
 * @param allFrom every timestamp from this one on may be read
 * @param older the snapshots before that, which are not changed any more
 * @param serializable those of the older ones whose commits would look at the versions after them
 */
public record LiveSnapshots(
    long allFrom, NavigableSet<Long> older, NavigableSet<Long> serializable) {
  /** Any timestamp may be read. */
  public static final LiveSnapshots UNKNOWN = from(0);

  /** The timestamps from one on. */
  public static LiveSnapshots from(long timestamp) {
    return new LiveSnapshots(
        timestamp, Collections.emptyNavigableSet(), Collections.emptyNavigableSet());
  }

  /** The first of them. */
  public long oldest() {
    return older.isEmpty() ? allFrom : older.first();
  }

  /** Whether a timestamp is one of them. */
  public boolean contains(long snapshot) {
    return snapshot >= allFrom || older.contains(snapshot);
  }

  /** These and others. */
  public LiveSnapshots and(LiveSnapshots other) {
    long from = Math.min(allFrom, other.allFrom);
    return new LiveSnapshots(
        from,
        union(older, other.older, each -> each < from),
        union(serializable, other.serializable, each -> each < from));
  }

  /** Those of them that are also among some newer ones. */
  public LiveSnapshots within(LiveSnapshots newer) {
    NavigableSet<Long> both =
        union(older, newer.older, each -> contains(each) && newer.contains(each));
    return new LiveSnapshots(
        Math.max(allFrom, newer.allFrom),
        both,
        union(serializable, newer.serializable, both::contains));
  }

  private static NavigableSet<Long> union(Set<Long> one, Set<Long> other, Predicate<Long> wanted) {
    return Stream.concat(one.stream(), other.stream())
        .filter(wanted)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether any of them sees a row version. */
  public boolean see(long begin, long end) {
    return end > allFrom || (older.ceiling(begin) instanceof Long snapshot && snapshot < end);
  }
}
