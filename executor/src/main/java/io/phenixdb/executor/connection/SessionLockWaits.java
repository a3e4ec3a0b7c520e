package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.lock.CancellableWait;
import io.phenixdb.executor.expression.lock.LockMonitor;
import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** Makes the lock waits of a session's statements. Confined to the session. */
final class SessionLockWaits {
  private final long sessionId;
  private final SessionSettings settings;
  private final LockMonitor locks;
  private WriterTurns.Turn turn;

  SessionLockWaits(long sessionId, SessionSettings settings, SessionServices services) {
    this.sessionId = sessionId;
    this.settings = settings;
    this.locks = services.registry().locks();
    this.turn = services.writerTurns().begin(false);
  }

  /** The wait of a statement that begins to write. */
  LockWait ofWriter(Cancellation cancellation, WriterTurns.Turn own) {
    turn = own;
    return ofRunning(cancellation);
  }

  /** A further wait of the running statement, which gives up its turn if it has one. */
  LockWait ofRunning(CancellableWait statement) {
    return new StatementLockWait(statement, turn, this);
  }

  /** The setting as it is now, since a routine may change it; 0 for no limit. */
  long timeoutMillis() {
    return settings.lockTimeoutMillis();
  }

  /** The error for the wait that is still going on. */
  DatabaseException timedOut() {
    String what =
        locks.waits().get(sessionId) instanceof LockInfo lock
            ? locks.describe(lock) + ", blocked by session " + LockMonitor.blockers(lock)
            : "a lock";
    return new DatabaseException(
        SqlState.LOCK_NOT_AVAILABLE,
        "the statement waited longer than lock_timeout (" + timeoutMillis() + " ms) for " + what);
  }
}
