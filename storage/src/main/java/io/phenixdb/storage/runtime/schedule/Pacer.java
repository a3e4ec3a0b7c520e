package io.phenixdb.storage.runtime.schedule;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits all {@link BulkWork} of an engine to a quarter of the processors while transactions
 * commit. Thread-safe.
 */
public final class Pacer {
  private static final double SHARE = 0.25;

  /** A longer slice has probably waited for something, and counts as this long. */
  private static final long MAX_SLICE_NANOS = 200_000_000;

  private final double processors;
  private final LongSupplier commits;
  private final LongSupplier nanoTime;
  private final LongConsumer sleep;

  /** The time up to which the share is used. */
  private final AtomicLong usedUntil;

  /** A pacer for an engine that counts its commits. */
  public Pacer(LongSupplier commits) {
    this(
        Runtime.getRuntime().availableProcessors(),
        commits,
        System::nanoTime,
        LockSupport::parkNanos);
  }

  Pacer(int processors, LongSupplier commits, LongSupplier nanoTime, LongConsumer sleep) {
    this.processors = processors * SHARE;
    this.commits = commits;
    this.nanoTime = nanoTime;
    this.sleep = sleep;
    this.usedUntil = new AtomicLong(nanoTime.getAsLong());
  }

  long now() {
    return nanoTime.getAsLong();
  }

  long commits() {
    return commits.getAsLong();
  }

  /** Accounts for the work since a time, and sleeps until the share covers it. */
  void pauseAfter(long start) {
    long now = now();
    long worked = Math.min(now - start, MAX_SLICE_NANOS);
    long until =
        usedUntil.updateAndGet(used -> Math.max(used, now - worked) + (long) (worked / processors));
    if (until > now) {
      sleep.accept(until - now);
    }
  }
}
