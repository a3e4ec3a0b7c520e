package io.phenixdb.jdbc.rollout;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps callers away from the new database after a connection to it failed. After each pause one
 * caller may try again. Thread-safe.
 */
final class CircuitBreaker {
  static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final LongSupplier nanoClock;
  private volatile boolean open;
  private long retryAtNanos;

  CircuitBreaker(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  boolean isOpen() {
    return open;
  }

  /**
   * Whether the caller may try to connect. It must then call {@link #reset} or {@link #trip}.
   *
   * @param timeoutMillis how long its attempt may take
   */
  synchronized boolean admits(int timeoutMillis) {
    long now = nanoClock.getAsLong();
    if (open && now - retryAtNanos < 0) {
      return false;
    }
    retryAtNanos = now + TimeUnit.MILLISECONDS.toNanos(timeoutMillis) + PAUSE_NANOS;
    return true;
  }

  synchronized void trip() {
    retryAtNanos = nanoClock.getAsLong() + PAUSE_NANOS;
    open = true;
  }

  synchronized void reset() {
    open = false;
  }
}
