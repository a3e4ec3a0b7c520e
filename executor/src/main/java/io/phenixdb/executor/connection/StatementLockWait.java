package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How a statement waits for a lock: until it is cancelled, its time is over, or {@code
 * lock_timeout} has passed. Others write meanwhile. Confined to the session.
 */
final class StatementLockWait implements LockWait, LockWait.Timed {
  private static final long POLL_MILLIS = 20;

  private final Runnable checkCancelled;
  private final boolean hasDeadline;
  private final WriterTurns.Turn turn;
  private final SessionLockWaits session;

  /**
   * A wait.
   *
   * @param hasDeadline whether the statement has a timeout
   * @param turn given back while the statement waits
   */
  StatementLockWait(
      Runnable checkCancelled,
      boolean hasDeadline,
      WriterTurns.Turn turn,
      SessionLockWaits session) {
    this.checkCancelled = checkCancelled;
    this.hasDeadline = hasDeadline;
    this.turn = turn;
    this.session = session;
  }

  @Override
  public void await(CompletableFuture<Void> granted) {
    turn.pauseFor(() -> sleepUntil(granted));
  }

  @Override
  public boolean hasTimeout() {
    return session.timeoutMillis() > 0 || hasDeadline;
  }

  private void sleepUntil(CompletableFuture<Void> granted) {
    long start = System.nanoTime();
    while (true) {
      checkCancelled.run();
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      if (session.timeoutMillis() > 0 && waitedMillis >= session.timeoutMillis()) {
        throw session.timedOut();
      }
      try {
        granted.get(pollMillis(waitedMillis), TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        // Once more: only the checks above end a wait.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new DatabaseException(
            SqlState.QUERY_CANCELED, "the thread was interrupted while its statement waited", e);
      } catch (ExecutionException e) {
        throw new IllegalStateException("a lock is granted or not", e);
      }
    }
  }

  private long pollMillis(long waitedMillis) {
    return session.timeoutMillis() == 0
        ? POLL_MILLIS
        : Math.clamp(session.timeoutMillis() - waitedMillis, 1, POLL_MILLIS);
  }
}
