package io.phenixdb.storage.shard.replication;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a Raft entry waits for more commits. An entry costs far more CPU time than a
 * commit in it. Without a delay, concurrent writers split into groups that take turns.
 *
 * <p>The writers of the last entry, and those who arrived during its round, are expected for the
 * next. They are waited for at most as long as a round takes, from the end of the last one. A
 * single writer therefore never waits. Guarded by its log.
 */
final class GroupCommitDelay {
  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The newest round has this fraction of the weight in the mean. */
  private static final int SMOOTHING = 4;

  private int expected;
  private long roundNanos;
  private long endNanos;

  /**
   * Notes a round of replication.
   *
   * @param writers the commits that it carried, and those that are waiting now
   */
  void replicated(int writers, long startNanos, long nowNanos) {
    expected = writers;
    roundNanos += (Math.min(nowNanos - startNanos, MAX_NANOS) - roundNanos) / SMOOTHING;
    endNanos = nowNanos + roundNanos;
  }

  /** Whether so many commits make an entry that need not wait. */
  boolean isComplete(int waiting) {
    return waiting >= expected;
  }

  /** How much longer some commits wait for others; 0 if they go now. */
  long remainingNanos(int waiting, long nowNanos) {
    return isComplete(waiting) ? 0 : Math.max(0, endNanos - nowNanos);
  }
}
