package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.lock.CancellableWait;
import io.phenixdb.storage.engine.LockWait;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * How a statement waits for a lock: until it is cancelled, its time is over, or {@code
 * lock_timeout} has passed. Others write meanwhile. Confined to the session.
 */
final class StatementLockWait implements LockWait, LockWait.Timed {
  private final CancellableWait statement;
  private final WriterTurns.Turn turn;
  private final SessionLockWaits session;

  /**
   * A wait.
   *
   * @param turn given back while the statement waits
   */
  StatementLockWait(CancellableWait statement, WriterTurns.Turn turn, SessionLockWaits session) {
    this.statement = statement;
    this.turn = turn;
    this.session = session;
  }

  @Override
  public void await(CompletableFuture<Void> granted) {
    long millis = session.timeoutMillis();
    long nanos = millis > 0 ? TimeUnit.MILLISECONDS.toNanos(millis) : Long.MAX_VALUE;
    turn.pauseFor(() -> {
      if (!statement.await(granted, nanos)) {
        throw session.timedOut();
      }
    });
  }

  @Override
  public boolean hasTimeout() {
    return session.timeoutMillis() > 0 || statement.remainingMillis() > 0;
  }
}
