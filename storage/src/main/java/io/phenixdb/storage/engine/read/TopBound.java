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
  private final int rows;
  private final AtomicLong lastRank;

  /** A bound that all rows reach, of a sort that wants some number of them. */
  public TopBound(boolean descending, boolean nullsFirst, int rows) {
    this(descending, nullsFirst, rows, new AtomicLong(Long.MAX_VALUE));
  }

  private TopBound(boolean descending, boolean nullsFirst, int rows, AtomicLong lastRank) {
    this.descending = descending;
    this.nullsFirst = nullsFirst;
    this.rows = rows;
    this.lastRank = lastRank;
  }

  /** A bound for the same sort that is tightened independently. */
  public TopBound another() {
    return new TopBound(descending, nullsFirst, rows);
  }

  /** This bound for an input of which not every row becomes a row of the sort. */
  public TopBound belowFilter() {
    return new TopBound(descending, nullsFirst, Integer.MAX_VALUE, lastRank);
  }

  /** How many of the first rows are enough. */
  public int rows() {
    return rows;
  }

  /** The rank of NULL. */
  public long nullRank() {
    return nullsFirst ? Long.MIN_VALUE : Long.MAX_VALUE;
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
