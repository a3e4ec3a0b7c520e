package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import org.jspecify.annotations.Nullable;

/**
 * Carries a cancel to the statement that a client waits for, whether it comes while the statement
 * is planned, waits for its turn or runs. An interrupt of the requesting thread counts as a cancel.
 * Thread-safe.
 */
final class RequestCancel {
  private volatile boolean requested;
  private volatile @Nullable Cancellation latest;

  /** Null if it was interrupted before its request, so that a program can clean up afterwards. */
  private volatile @Nullable Thread requester;

  /** A new request of the client begins: a cancel that came before was not meant for it. */
  void begin() {
    Thread current = Thread.currentThread();
    requester = current.isInterrupted() ? null : current;
    if (requested) {
      requested = false;
    }
  }

  /** Cancels the request, now or where it has got to. */
  void cancel() {
    requested = true;
    Cancellation running = latest;
    if (running != null) {
      running.cancel();
    }
  }

  /** Raises 57014 when the request was cancelled. */
  void check() {
    Thread current = Thread.currentThread();
    if (requested || (current.isInterrupted() && current.equals(requester))) {
      Cancellation cancelled = Cancellation.withoutDeadline();
      cancelled.cancel();
      cancelled.check();
    }
  }

  /** Takes the cancellation of a statement that is about to run; 57014 when it comes too late. */
  Cancellation of(Cancellation statement) {
    // In this order: a cancel that does not see the statement is seen here.
    latest = statement;
    check();
    return statement;
  }
}
