package io.phenixdb.storage.table.state;

import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The hybrid logical clock of a node (Kulkarni et al., 2014), in commit timestamps. It follows the
 * wall clock, but never falls and is above every timestamp that the node has seen. Thread-safe.
 */
public final class HybridClock implements NodeCalls.MessageClock {
  private final Clock wall;
  private final AtomicLong last = new AtomicLong();

  /** A clock that has seen nothing. */
  public HybridClock(Clock wall) {
    this.wall = wall;
  }

  /** The difference between timestamps that are some milliseconds apart. */
  public static long span(long millis) {
    return millis << CommitTimestamp.COUNTER_BITS;
  }

  /** A timestamp above all that were returned or observed. */
  @Override
  public long now() {
    long physical = physical();
    return last.updateAndGet(before -> Math.max(before + 1, physical));
  }

  private long physical() {
    Instant instant = wall.instant();
    return CommitTimestamp.ofMicros(
        instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000);
  }

  /**
   * Observes a timestamp unless it is too far ahead of the wall clock. Repeated calls therefore
   * cannot drive the clock further.
   *
   * @return whether later timestamps exceed it
   */
  public boolean observeWithin(long timestamp, long maxAheadMillis) {
    if (timestamp <= physical() + span(maxAheadMillis)) {
      observe(timestamp);
    }
    return timestamp <= last.get();
  }

  /** Makes later timestamps exceed one from elsewhere. */
  @Override
  public void observe(long timestamp) {
    last.accumulateAndGet(timestamp, Math::max);
  }

  /**
   * Observes a timestamp that may be in the near future, after waiting for the wall clock to reach
   * it. Without the wait, this node's next commits would be ahead of other nodes' snapshots.
   */
  public void waitOut(long timestamp, long maxMillis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxMillis);
    while (now() <= timestamp && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    observe(timestamp);
  }
}
