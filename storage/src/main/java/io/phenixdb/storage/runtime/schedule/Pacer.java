package io.phenixdb.storage.runtime.schedule;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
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

  /** A longer slice counts as this long, which bounds a pause. */
  private static final long MAX_SLICE_NANOS = 200_000_000;

  private final double processors;
  private final LongSupplier commits;
  private final LongSupplier nanoTime;
  private final LongSupplier cpuNanos;
  private final LongConsumer sleep;

  /** The time up to which the share is used. */
  private final AtomicLong usedUntil;

  /** A pacer for an engine that counts its commits. */
  public Pacer(LongSupplier commits) {
    this(
        Runtime.getRuntime().availableProcessors(),
        commits,
        System::nanoTime,
        Pacer::threadCpuNanos,
        LockSupport::parkNanos);
  }

  Pacer(
      int processors,
      LongSupplier commits,
      LongSupplier nanoTime,
      LongSupplier cpuNanos,
      LongConsumer sleep) {
    this.cpuNanos = cpuNanos;
    this.processors = processors * SHARE;
    this.commits = commits;
    this.nanoTime = nanoTime;
    this.sleep = sleep;
    this.usedUntil = new AtomicLong(nanoTime.getAsLong());
  }

  long now() {
    return nanoTime.getAsLong();
  }

  /** The CPU time of this thread. Waiting for a core or for the disk does not use up the share. */
  long cpuNanos() {
    return cpuNanos.getAsLong();
  }

  /**
   * The CPU time of the current thread. A virtual thread has no such clock, and is charged the
   * elapsed time.
   */
  public static long threadCpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long nanos = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
    return nanos < 0 ? System.nanoTime() : nanos;
  }

  long commits() {
    return commits.getAsLong();
  }

  /**
   * Accounts for the CPU time of a slice that began at a time, and sleeps until the share covers
   * it.
   */
  void pauseAfter(long start, long workedNanos) {
    long now = now();
    long charged = (long) (Math.clamp(workedNanos, 0, MAX_SLICE_NANOS) / processors);
    long until =
        usedUntil.updateAndGet(
            used -> Math.max(used, Math.max(start, now - MAX_SLICE_NANOS)) + charged);
    if (until > now) {
      sleep.accept(until - now);
    }
  }
}
