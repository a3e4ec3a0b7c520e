package io.phenixdb.storage.engine.read;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The value that a row must reach to be among the first ones of a sort with a limit. The sort
 * tightens it as it finds rows, and its scan skips the blocks that cannot reach it. Thread-safe.
 *
 * <p>Values have the layout LONG. They are compared by their rank, which ascends in the order of
 * the sort.
 */
public final class TopBound {
  private final boolean descending;
  private final boolean nullsFirst;
  private final AtomicLong lastRank = new AtomicLong(Long.MAX_VALUE);

  /** A bound that all rows reach. */
  public TopBound(boolean descending, boolean nullsFirst) {
    this.descending = descending;
    this.nullsFirst = nullsFirst;
  }

  public boolean isDescending() {
    return descending;
  }

  /** The rank of the first of the values between two bounds, and perhaps NULL. */
  public long firstRank(long min, long max, boolean hasNull) {
    return hasNull && nullsFirst ? Long.MIN_VALUE : descending ? ~max : min;
  }

  /** Notes that enough rows have this value or come before it. */
  public void tighten(long value) {
    lastRank.accumulateAndGet(firstRank(value, value, false), Math::min);
  }

  /** Whether the rows with a rank come after enough others. */
  public boolean excludes(long rank) {
    return rank > lastRank.get();
  }
}
