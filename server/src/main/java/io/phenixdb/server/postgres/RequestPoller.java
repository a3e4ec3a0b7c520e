package io.phenixdb.server.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;

/**
 * Polls briefly for a client's next request before its thread blocks. A nearby client answers in
 * less time than it takes to sleep and be woken. For a client that does not, polling backs off
 * exponentially. Confined to one connection.
 */
final class RequestPoller {
  private static final long POLL_NANOS = 50_000;

  /** After so many misses in a row, one request in 256 is polled for. */
  private static final int MAX_MISSES = 11;

  /** Up to so many misses in a row are put down to the scheduler. */
  private static final int TOLERATED_MISSES = 3;

  private final LongSupplier clock;
  private int misses;
  private int skips;

  RequestPoller(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns once the stream has bytes, or when blocking is the better way to wait for them. */
  void poll(InputStream wire) throws IOException {
    if (skips > 0) {
      skips--;
      return;
    }
    long start = clock.getAsLong();
    do {
      Thread.yield(); // The client may be waiting for this core.
      if (wire.available() > 0) {
        misses = 0;
        return;
      }
    } while (clock.getAsLong() - start < POLL_NANOS);
    misses = Math.min(misses + 1, MAX_MISSES);
    skips = (1 << Math.max(0, misses - TOLERATED_MISSES)) - 1;
  }
}
