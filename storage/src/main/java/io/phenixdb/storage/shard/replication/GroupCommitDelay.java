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
public final class GroupCommitDelay {
  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The newest round has this fraction of the weight in the mean. */
  private static final int SMOOTHING = 4;

  /** Keeps a decision's wait below the time after which its intent counts as overdue. */
  private static final int DECISION_ROUNDS = 6;

  private int waiting;
  private int carried;
  private int expected;
  private boolean inFlight;
  private long sentNanos;
  private long roundNanos;
  private long dueNanos;
  private boolean hasDeferred;
  private long deferredDueNanos;

  /** A writer has proposed a commit. */
  public void arrived() {
    waiting++;
  }

  /** A decision can share the entry of a later commit. It waits longer while rounds are slow. */
  public void deferDecision(long nowNanos) {
    deferUntil(nowNanos + Math.max(MAX_NANOS, DECISION_ROUNDS * roundNanos));
  }

  /** So can the renewal of a ceiling, which must come back before the old one is reached. */
  void deferCeiling(long nowNanos) {
    deferUntil(nowNanos + MAX_NANOS);
  }

  private void deferUntil(long nanos) {
    if (!hasDeferred || nanos - deferredDueNanos < 0) {
      deferredDueNanos = nanos;
    }
    hasDeferred = true;
  }

  boolean hasWriters() {
    return waiting > 0;
  }

  /** An entry leaves with the commits so far. */
  public void sent(long nowNanos) {
    carried = waiting;
    waiting = 0;
    hasDeferred = false;
    inFlight = true;
    sentNanos = nowNanos;
  }

  /** A record of that entry has come back. Called before its writer can propose again. */
  public void returned(long nowNanos) {
    if (inFlight) {
      inFlight = false;
      expected = carried + waiting;
      roundNanos += (Math.min(nowNanos - sentNanos, MAX_NANOS) - roundNanos) / SMOOTHING;
      dueNanos = nowNanos + roundNanos;
    }
  }

  /** Whether all writers have arrived that are expected. */
  boolean isComplete() {
    return waiting >= expected;
  }

  /** How much longer the next entry waits; 0 if it goes now. */
  public long remainingNanos(long nowNanos) {
    if (hasDeferred && !hasWriters()) {
      return Math.max(0, deferredDueNanos - nowNanos);
    }
    return isComplete() ? 0 : Math.max(0, dueNanos - nowNanos);
  }
}
