package io.phenixdb.storage.database;

import java.util.function.LongSupplier;

/**
 * Limits the I/O rate of background work by pausing after each step. Confined to one thread at a
 * time.
 */
final class IoBudget {
  private static final double NANOS_PER_SECOND = 1e9;

  private final LongSupplier bytesPerSecond;
  private final LongSupplier nanoTime;
  private boolean resting;
  private long restsUntil;

  /**
   * A budget.
   *
   * @param bytesPerSecond asked at each piece of work; 0 for no limit
   */
  IoBudget(LongSupplier bytesPerSecond, LongSupplier nanoTime) {
    this.bytesPerSecond = bytesPerSecond;
    this.nanoTime = nanoTime;
  }

  /** Whether work may begin. */
  boolean allows() {
    resting &= nanoTime.getAsLong() - restsUntil < 0;
    return !resting;
  }

  /** Notes work that was done, allowed or not. */
  void spend(long bytes) {
    long rate = bytesPerSecond.getAsLong();
    if (rate > 0 && bytes > 0) {
      long from = resting ? restsUntil : nanoTime.getAsLong();
      restsUntil = from + (long) (bytes * NANOS_PER_SECOND / rate);
      resting = true;
    }
  }
}
