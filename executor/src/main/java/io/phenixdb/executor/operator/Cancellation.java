package io.phenixdb.executor.operator;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The cancellation flag and the deadline of a statement. An interrupt of the thread that started it
 * also cancels it. Thread-safe.
 */
public final class Cancellation {
  private static final long NO_DEADLINE = Long.MAX_VALUE;

  private final long startNanos;
  private final long timeoutNanos;

  /** Null if it was interrupted before: a program must be able to clean up after an interrupt. */
  private final @Nullable Thread starter =
      Thread.currentThread().isInterrupted() ? null : Thread.currentThread();

  private volatile boolean cancelled;

  private Cancellation(long startNanos, long timeoutNanos) {
    this.startNanos = startNanos;
    this.timeoutNanos = timeoutNanos;
  }

  /** A statement that runs until it ends or is cancelled. */
  public static Cancellation withoutDeadline() {
    return new Cancellation(0, NO_DEADLINE);
  }

  /** A statement that may run for this many milliseconds from now; 0 means no limit. */
  public static Cancellation after(long timeoutMillis) {
    return timeoutMillis <= 0
        ? withoutDeadline()
        : new Cancellation(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
  }

  /** The time that is left, at least 1; 0 if there is no limit. */
  public long remainingMillis() {
    return timeoutNanos == NO_DEADLINE
        ? 0
        : Math.max(1, Math.ceilDiv(timeoutNanos - (System.nanoTime() - startNanos), 1_000_000));
  }

  /** Asks the statement to stop; it does at its next batch. */
  public void cancel() {
    cancelled = true;
  }

  /** Whether the statement must stop. */
  public boolean requested() {
    return isCancelled() || timedOut();
  }

  /** Raises 57014 when the statement must stop. */
  public void check() {
    if (isCancelled()) {
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the statement was cancelled by the user");
    }
    if (timedOut()) {
      throw new DatabaseException(
          SqlState.QUERY_CANCELED,
          "the statement ran longer than its timeout of "
              + timeoutNanos / 1_000_000
              + " ms; raise statement_timeout or narrow the statement");
    }
  }

  /** Cancels the statement on all its threads if the caller started it and has been interrupted. */
  public void noticeInterrupt() {
    // Another thread may read a later page of the result while the first one does other work.
    if (Thread.currentThread().equals(starter) && Thread.currentThread().isInterrupted()) {
      cancelled = true;
    }
  }

  private boolean isCancelled() {
    noticeInterrupt();
    return cancelled;
  }

  private boolean timedOut() {
    return timeoutNanos != NO_DEADLINE && System.nanoTime() - startNanos > timeoutNanos;
  }
}
