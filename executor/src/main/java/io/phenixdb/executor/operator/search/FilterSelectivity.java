package io.phenixdb.executor.operator.search;

/**
 * The share of rows that passed a statement's filter when it last ran: a guess for the next run,
 * whose parameters may be others. Thread-safe; a lost update costs time alone.
 */
public final class FilterSelectivity {
  private volatile double share = 0.5;

  /** From above 0 to 1. */
  public double get() {
    return share;
  }

  /** Notes that this many of some rows passed. */
  public void observe(long passing, long rows) {
    if (rows > 0) {
      share = Math.min(1, (passing + 0.5) / (rows + 0.5));
    }
  }
}
