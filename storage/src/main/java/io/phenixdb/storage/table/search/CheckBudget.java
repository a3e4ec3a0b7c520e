package io.phenixdb.storage.table.search;

import java.util.function.LongSupplier;

/**
 * Limits the time that the indexes of a database spend on checking their recall to 0.5% of one
 * thread. Unused time is saved for up to three seconds of checks. Thread-safe.
 */
final class CheckBudget {
  /** Below 1%, so that checks do not decide the 99th percentile of a busy machine's latency. */
  private static final int ONE_IN = 200;

  private static final long MAX_SAVED_NANOS = 3_000_000_000L;

  private final LongSupplier nanoClock;

  /** The time at which nothing is saved, and nothing owed. */
  private long paidUntil;

  CheckBudget(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.paidUntil = nanoClock.getAsLong() - ONE_IN * MAX_SAVED_NANOS;
  }

  /** Runs a check unless the budget is used up, and returns whether it has. */
  boolean run(Runnable check) {
    long start = nanoClock.getAsLong();
    if (!charge(start, 0)) {
      return false;
    }
    try {
      check.run();
    } finally {
      var _ = charge(start, nanoClock.getAsLong() - start);
    }
    return true;
  }

  /** Returns whether time is left. */
  private synchronized boolean charge(long now, long nanos) {
    paidUntil = Math.max(paidUntil, now - ONE_IN * MAX_SAVED_NANOS) + ONE_IN * nanos;
    return paidUntil <= now;
  }
}
