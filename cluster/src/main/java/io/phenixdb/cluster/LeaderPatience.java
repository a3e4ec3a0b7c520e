package io.phenixdb.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How long a follower lets its leader be silent. A node that takes in large commits has long
 * garbage collections, and a failover would abort those commits. Thread-safe.
 */
final class LeaderPatience {
  private static final int LARGE_ENTRY_BYTES = NodeServer.MAX_ENTRY_BYTES / 4;
  private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** A leader whose process has stood still for two timeouts steps down by itself. */
  private static final int BUSY_TIMEOUTS = 3;

  private final LongSupplier nanoClock;
  private volatile long busyUntilNanos;

  LeaderPatience(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.busyUntilNanos = nanoClock.getAsLong();
  }

  /** Notes an entry that a replica of this node has applied. */
  void applied(int entryBytes) {
    if (entryBytes >= LARGE_ENTRY_BYTES) {
      busyUntilNanos = nanoClock.getAsLong() + BUSY_NANOS;
    }
  }

  /** Whether a group has lately had large commits. */
  boolean isExtended() {
    return nanoClock.getAsLong() - busyUntilNanos < 0;
  }

  /** The remaining time for a leader that has been silent for so long; negative once it is over. */
  long remainingMillis(int electionMillis, long silentMillis) {
    return (isExtended() ? BUSY_TIMEOUTS : 1L) * electionMillis - silentMillis;
  }
}
