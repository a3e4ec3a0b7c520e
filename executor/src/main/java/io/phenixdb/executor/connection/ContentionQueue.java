package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Retries auto-commit statements after a serialization failure, before the client has seen any
 * result. A statement that waited for a row holds its lock in the retry, so the remaining conflicts
 * are on new keys and on reads. Thread-safe.
 *
 * <ol>
 *   <li>After its first serialization failure a statement runs again at once. It usually holds the
 *       row's lock by then, so a pause would delay all who wait for that row.
 *   <li>The next few retries use exponential backoff with jitter.
 *   <li>After those, the statement joins a FIFO queue whose members run one at a time. Only
 *       statements outside the queue can still conflict with it.
 * </ol>
 */
public final class ContentionQueue {
  private static final int BACKOFFS = 4;
  private static final int QUEUED_ATTEMPTS = 1_000;
  private static final long FIRST_BACKOFF_NANOS = 50_000;
  private static final long POLL_MILLIS = 20;

  private final ReentrantLock queue = new ReentrantLock(true);
  private final LongUnaryOperator jitter;

  /** A queue whose waiting times are random. */
  public ContentionQueue() {
    this(bound -> ThreadLocalRandom.current().nextLong(bound));
  }

  /**
   * A queue.
   *
   * @param jitter gives a number from 0 to below the one given
   */
  ContentionQueue(LongUnaryOperator jitter) {
    this.jitter = jitter;
  }

  /**
   * Retries a statement until it ends without a conflict.
   *
   * @param lost the failure of the first run
   * @param lostRace whether a failure is a conflict
   * @param releaseLocks releases the statement's locks, so that it blocks nobody from the queue
   * @throws DatabaseException 57014 if it is cancelled or times out while it waits; the last
   *     conflict if all attempts fail
   */
  <T> T again(
      Supplier<T> statement,
      DatabaseException lost,
      Predicate<DatabaseException> lostRace,
      Runnable releaseLocks,
      Cancellation cancellation) {
    DatabaseException conflict = lost;
    int first = lost.state() == SqlState.SERIALIZATION_FAILURE ? 0 : 1;
    for (int i = first; i <= BACKOFFS; i++) {
      if (i > 0) {
        LockSupport.parkNanos(jitter.applyAsLong(FIRST_BACKOFF_NANOS << (i - 1)));
      }
      cancellation.check();
      try {
        return statement.get();
      } catch (DatabaseException failure) {
        conflict = requireConflict(failure, lostRace);
      }
    }
    releaseLocks.run();
    enqueue(cancellation);
    try {
      for (int i = 0; i < QUEUED_ATTEMPTS; i++) {
        cancellation.check();
        try {
          return statement.get();
        } catch (DatabaseException failure) {
          conflict = requireConflict(failure, lostRace);
        }
      }
    } finally {
      queue.unlock();
    }
    throw conflict;
  }

  private static DatabaseException requireConflict(
      DatabaseException failure, Predicate<DatabaseException> lostRace) {
    if (!lostRace.test(failure)) {
      throw failure;
    }
    return failure;
  }

  private void enqueue(Cancellation cancellation) {
    try (Waiting _ = Waiting.begin()) {
      while (!queue.tryLock(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        cancellation.check();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the thread was interrupted while its statement waited", e);
    }
  }
}
