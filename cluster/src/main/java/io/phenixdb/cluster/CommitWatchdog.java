package io.phenixdb.cluster;

import java.util.function.LongSupplier;

/**
 * Notices a leader whose last entries stay uncommitted although it keeps its quorum.
 *
 * <p>Ratis learns what a follower has stored only from the replies to entries, not from those to
 * heartbeats, and it does not resend an entry whose reply was lost. If the replies of a majority
 * are lost, the entry is committed only with the next one. No next one comes, because the database
 * waits for each entry. Confined to one thread.
 */
final class CommitWatchdog {
  /** A new leader accepts no entry before its first is committed, so it can only step down. */
  private static final int TIMEOUTS_UNTIL_STEP_DOWN = 10;

  /**
   * Ratis checks its quorum only after two timeouts without an event, and each entry is an event.
   * With shorter pauses, a leader that has lost its quorum would never step down.
   */
  private static final int TIMEOUTS_BETWEEN_ENTRIES = 5;

  private final long timeoutNanos;
  private final LongSupplier nanoClock;
  private long watchedIndex = -1;
  private long sinceNanos;
  private boolean appended;

  /** What the leader has to do. */
  enum Remedy {
    NONE,
    APPEND_EMPTY_ENTRY,
    STEP_DOWN
  }

  /** A watchdog that waits for the election timeout. */
  CommitWatchdog(int electionMillis, LongSupplier nanoClock) {
    this.timeoutNanos = electionMillis * 1_000_000L;
    this.nanoClock = nanoClock;
  }

  /**
   * Looks at the log; called several times per timeout.
   *
   * @param oldestUncommitted index of an entry; -1 if there is none, or if this node does not lead
   * @param ready whether this leader accepts entries
   */
  Remedy check(long oldestUncommitted, boolean ready) {
    long now = nanoClock.getAsLong();
    if (oldestUncommitted < 0 || oldestUncommitted != watchedIndex) {
      watchedIndex = oldestUncommitted;
      sinceNanos = now;
      appended = false;
    }
    int timeouts = !ready ? TIMEOUTS_UNTIL_STEP_DOWN : appended ? TIMEOUTS_BETWEEN_ENTRIES : 1;
    if (now - sinceNanos < timeouts * timeoutNanos) {
      return Remedy.NONE;
    }
    sinceNanos = now;
    appended = ready;
    return ready ? Remedy.APPEND_EMPTY_ENTRY : Remedy.STEP_DOWN;
  }
}
