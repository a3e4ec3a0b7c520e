package io.phenixdb.storage.table.search;

import java.util.function.LongSupplier;

/**
 * Limits the CPU time that the indexes of a database spend on checking their recall to a share of
 * one thread. The unused share of the last five minutes is saved. Thread-safe.
 */
final class CheckBudget {
  private static final long MAX_SAVED_NANOS = 300_000_000_000L;

  private final LongSupplier nanoClock;
  private final LongSupplier cpuClock;

  /** The time at which nothing is saved, and nothing owed. */
  private long paidUntil;

  /** The share of a thread that checks may take. */
  enum Share {
    /** 5%, while an index lacks the sample that its effort depends on. */
    FIRST_SAMPLE(20),
    /** 0.5%, so that checks do not decide the 99th percentile of a busy machine's latency. */
    ROUTINE(200);

    private final int oneIn;

    Share(int oneIn) {
      this.oneIn = oneIn;
    }
  }

  CheckBudget(LongSupplier nanoClock, LongSupplier cpuClock) {
    this.cpuClock = cpuClock;
    this.nanoClock = nanoClock;
    this.paidUntil = nanoClock.getAsLong() - MAX_SAVED_NANOS;
  }

  /** Runs a check unless the budget is used up, and returns whether it has. */
  boolean run(Share share, Runnable check) {
    long start = nanoClock.getAsLong();
    if (!charge(start, 0)) {
      return false;
    }
    long cpuBefore = cpuClock.getAsLong();
    try {
      check.run();
    } finally {
      var _ = charge(start, share.oneIn * (cpuClock.getAsLong() - cpuBefore));
    }
    return true;
  }

  /** Returns whether time is left. */
  private synchronized boolean charge(long now, long nanos) {
    paidUntil = Math.max(paidUntil, now - MAX_SAVED_NANOS) + nanos;
    return paidUntil <= now;
  }
}
