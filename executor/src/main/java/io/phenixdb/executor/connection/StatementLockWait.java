package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How a statement waits for a row that another transaction has locked: until it is cancelled, its
 * time is over, or {@code lock_timeout} has passed. Others write meanwhile. Confined to the
 * session.
 */
final class StatementLockWait implements LockWait, LockWait.Timed {
  private static final long POLL_MILLIS = 20;

  private final Cancellation cancellation;
  private final WriterTurns.Turn turn;
  private final long lockTimeoutMillis;

  /**
   * A wait.
   *
   * @param turn given back while the statement waits
   * @param lockTimeoutMillis 0 for no limit
   */
  StatementLockWait(Cancellation cancellation, WriterTurns.Turn turn, long lockTimeoutMillis) {
    this.cancellation = cancellation;
    this.turn = turn;
    this.lockTimeoutMillis = lockTimeoutMillis;
  }

  @Override
  public void await(CompletableFuture<Void> granted) {
    turn.pauseFor(() -> sleepUntil(granted));
  }

  @Override
  public boolean hasTimeout() {
    return lockTimeoutMillis > 0;
  }

  private void sleepUntil(CompletableFuture<Void> granted) {
    long start = System.nanoTime();
    while (true) {
      cancellation.check();
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      if (lockTimeoutMillis > 0 && waitedMillis >= lockTimeoutMillis) {
        throw new DatabaseException(
            SqlState.LOCK_NOT_AVAILABLE,
            "another transaction has locked a row for longer than lock_timeout ("
                + lockTimeoutMillis
                + " ms)");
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
    return lockTimeoutMillis == 0
        ? POLL_MILLIS
        : Math.clamp(lockTimeoutMillis - waitedMillis, 1, POLL_MILLIS);
  }
}
