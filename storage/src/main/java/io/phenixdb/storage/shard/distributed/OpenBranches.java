package io.phenixdb.storage.shard.distributed;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The branches that are open on one replica. A change of the leader aborts them, so a planned
 * change first lets them end and admits no new ones. Thread-safe.
 */
final class OpenBranches {
  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long DRAIN_MILLIS = 500;

  /** The pause ends by itself, in case the leadership is not transferred after all. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Map<HostedBranch, Long> sinceNanos = new ConcurrentHashMap<>();
  private volatile long pausedUntilNanos = System.nanoTime();

  /** Returns false during a pause. The coordinator then looks for the leader again. */
  boolean tryAdd(HostedBranch branch) {
    long now = System.nanoTime();
    sinceNanos.put(branch, now); // Before the check, so that a pause cannot miss it.
    boolean admitted = now - pausedUntilNanos >= 0;
    if (!admitted) {
      remove(branch);
    }
    return admitted;
  }

  void remove(HostedBranch branch) {
    sinceNanos.remove(branch);
  }

  /** Whether a branch has been open for so long that a pause is unlikely to see it end. */
  boolean hasLong() {
    long now = System.nanoTime();
    return sinceNanos.values().stream().anyMatch(since -> now - since > LONG_NANOS);
  }

  /**
   * Begins a pause, and returns whether all branches have ended in time.
   *
   * @param insists whether the pause takes place although some remain, so that the others can end
   */
  boolean pause(boolean insists) {
    if (!insists && hasLong()) {
      return false;
    }
    pausedUntilNanos = System.nanoTime() + PAUSE_NANOS;
    boolean drained = ClusterNode.poll(sinceNanos::isEmpty, DRAIN_MILLIS);
    if (!drained && !insists) {
      pausedUntilNanos = System.nanoTime();
    }
    return drained;
  }
}
