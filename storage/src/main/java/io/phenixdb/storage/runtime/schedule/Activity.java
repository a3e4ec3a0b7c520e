package io.phenixdb.storage.runtime.schedule;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks for how long a database has been idle, so that its polling tasks can back off.
 * Thread-safe.
 */
public final class Activity {
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

  private final LongSupplier nanoClock;
  private final long maxBackoffNanos;
  private final Set<Runnable> sleepers = new HashSet<>();
  private volatile boolean touched = true;
  private long activeNanos;

  /** A database that is active now. */
  public Activity() {
    this(System::nanoTime);
  }

  /** For tasks that must not back off for longer than a limit. */
  public Activity(Duration maxBackoff) {
    this(System::nanoTime, maxBackoff);
  }

  Activity(LongSupplier nanoClock) {
    this(nanoClock, MAX_BACKOFF);
  }

  private Activity(LongSupplier nanoClock, Duration maxBackoff) {
    this.maxBackoffNanos = maxBackoff.toNanos();
    this.nanoClock = nanoClock;
  }

  /** Ends all backoffs. Nearly always, this costs one volatile read. */
  public void touch() {
    if (!touched) {
      takeSleepers().forEach(Runnable::run);
    }
  }

  /** As {@link #touch}, unless a background task calls it. */
  public void touchForClient() {
    if (!touched && !BackgroundThreads.isCurrent()) {
      touch();
    }
  }

  private synchronized List<Runnable> takeSleepers() {
    touched = true;
    List<Runnable> all = List.copyOf(sleepers);
    sleepers.clear();
    return all;
  }

  /**
   * The time that a task may add to its pause.
   *
   * @param wake runs at the next activity, if that time is not 0
   */
  public synchronized long backoffNanos(Runnable wake) {
    long now = nanoClock.getAsLong();
    if (touched) {
      touched = false;
      activeNanos = now;
    }
    long backoff = Math.clamp(now - activeNanos - GRACE_NANOS, 0, maxBackoffNanos);
    if (backoff > 0) {
      sleepers.add(wake);
    }
    return backoff;
  }
}
