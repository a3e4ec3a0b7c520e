package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.lock.CancellableWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cancellation flag and the deadline of a statement. An interrupt of the thread that started it
 * also cancels it. Thread-safe.
 */
public final class Cancellation implements CancellableWait {
  private static final long NO_DEADLINE = Long.MAX_VALUE;

  private final long startNanos;
  private final long timeoutNanos;

  /** Null if it was interrupted before: a program must be able to clean up after an interrupt. */
  private final @Nullable Thread starter =
      Thread.currentThread().isInterrupted() ? null : Thread.currentThread();

  private volatile boolean cancelled;
  private volatile boolean checked;
  private volatile @Nullable Runnable beforeWait;

  /** The threads in {@link #sleep}. Guarded by this. */
  private List<Thread> sleepers = List.of();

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

  @Override
  public long remainingMillis() {
    return timeoutNanos == NO_DEADLINE
        ? 0
        : Math.max(1, Math.ceilDiv(timeoutNanos - (System.nanoTime() - startNanos), 1_000_000));
  }

  /** Asks the statement to stop; it does at its next batch. */
  public synchronized void cancel() {
    cancelled = true;
    sleepers.forEach(LockSupport::unpark);
  }

  @Override
  public boolean await(CompletableFuture<?> event, long nanos) {
    if (beforeWait instanceof Runnable action) {
      action.run();
    }
    wakeAt(event);
    try (Waiting _ = Waiting.begin()) {
      return sleep(event, nanos);
    }
  }

  /** Has the calling thread unparked when an event completes. */
  static void wakeAt(CompletableFuture<?> event) {
    Thread self = Thread.currentThread();
    var _ = event.whenComplete((_, _) -> LockSupport.unpark(self));
  }

  /** The sleep of {@link #await}, after {@link #wakeAt}. The statement gives up nothing. */
  boolean sleep(CompletableFuture<?> event, long nanos) {
    Thread self = Thread.currentThread();
    long start = System.nanoTime();
    synchronized (this) {
      sleepers = Stream.concat(sleepers.stream(), Stream.of(self)).toList();
    }
    try {
      while (true) {
        raiseIfRequested();
        long left = nanos - (System.nanoTime() - start);
        if (event.isDone() || left <= 0) {
          return event.isDone();
        }
        if (self.isInterrupted()) {
          throw new DatabaseException(
              SqlState.QUERY_CANCELED, "the thread was interrupted while its statement waited");
        }
        long untilTimeout = TimeUnit.MILLISECONDS.toNanos(remainingMillis());
        LockSupport.parkNanos(this, untilTimeout == 0 ? left : Math.min(left, untilTimeout));
      }
    } finally {
      synchronized (this) {
        sleepers = sleepers.stream().filter(other -> !other.equals(self)).toList();
      }
    }
  }

  /** Names an action that runs before each {@link #await}. */
  void beforeWait(Runnable action) {
    beforeWait = action;
  }

  /** Whether the statement has worked since the last call: it checks for each batch. */
  boolean takeProgress() {
    boolean worked = checked;
    checked = false;
    return worked;
  }

  /** Whether the statement must stop. */
  public boolean requested() {
    return isCancelled() || timedOut();
  }

  /** Raises 57014 when the statement must stop. */
  public void check() {
    if (!checked) {
      checked = true;
    }
    raiseIfRequested();
  }

  private void raiseIfRequested() {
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
      cancel();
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
