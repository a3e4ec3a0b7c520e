package io.phenixdb.server.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;

/**
 * Polls briefly for a client's next request before its thread blocks. A nearby client answers in
 * less time than it takes to sleep and be woken. For a client that does not, polling backs off
 * exponentially. Confined to one connection.
 *
 * <p>Polling also pauses once a yield has lost a whole time slice, since beside long statements it
 * would triple the p99 latency.
 */
final class RequestPoller {
  private static final long POLL_NANOS = 50_000;

  /** After this many misses in a row, one request in 256 is polled for. */
  private static final int MAX_MISSES = 11;

  /** Up to this many misses in a row are put down to the scheduler. */
  private static final int TOLERATED_MISSES = 3;

  /**
   * A longer yield has lost the core for a whole time slice, to a long statement or to background
   * work. A blocked thread would have preempted that work when its request came.
   */
  private static final long STALL_NANOS = 500_000;

  /** Polling then stops for this multiple of the time that was lost. */
  private static final int STALL_BACKOFF = 1_000;

  private static final long MAX_BACKOFF_NANOS = 5_000_000_000L;

  private final LongSupplier clock;
  private long resumeNanos;
  private int misses;
  private int skips;

  RequestPoller(LongSupplier clock) {
    this.clock = clock;
    this.resumeNanos = clock.getAsLong();
  }

  /** Returns once the stream has bytes, or when blocking is the better way to wait for them. */
  void poll(InputStream wire) throws IOException {
    if (skips > 0) {
      skips--;
      return;
    }
    long start = clock.getAsLong();
    if (start - resumeNanos < 0) {
      return;
    }
    long now;
    do {
      Thread.yield(); // The client may be waiting for this core.
      now = clock.getAsLong();
      if (now - start > STALL_NANOS) {
        resumeNanos = now + Math.min(STALL_BACKOFF * (now - start), MAX_BACKOFF_NANOS);
        return;
      }
      if (wire.available() > 0) {
        misses = 0;
        return;
      }
    } while (now - start < POLL_NANOS);
    misses = Math.min(misses + 1, MAX_MISSES);
    skips = (1 << Math.max(0, misses - TOLERATED_MISSES)) - 1;
  }
}
