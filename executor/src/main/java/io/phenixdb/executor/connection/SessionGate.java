package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the calls of a session one at a time, so that a server may serve it from changing threads.
 * Fetching rows takes no lock. Thread-safe.
 */
final class SessionGate {
  private final ReentrantLock lock;
  private final SessionToken token;
  private final LeaderRequirement leader;
  private final TransactionScope transactions;
  private final SessionStatus status;
  private final RunningStatements running = new RunningStatements();
  private Runnable followSettings = () -> {};
  private Runnable followSchemas = () -> {};
  private volatile boolean closed;
  private volatile String endReason = "the session is closed";

  SessionGate(
      ReentrantLock lock,
      SessionToken token,
      LeaderRequirement leader,
      TransactionScope transactions,
      SessionStatus status) {
    this.lock = lock;
    this.token = token;
    this.leader = leader;
    this.transactions = transactions;
    this.status = status;
  }

  /** Names what takes over the changes of other sessions before each call. */
  void followBy(Runnable settings, Runnable schemas) {
    followSettings = settings;
    followSchemas = schemas;
  }

  SessionToken token() {
    return token;
  }

  LeaderRequirement leader() {
    return leader;
  }

  RunningStatements running() {
    return running;
  }

  /** Whether the current call comes from a running statement. */
  boolean isNested() {
    return lock.getHoldCount() > 1;
  }

  /** Whether the current thread is in a call. */
  boolean isHeld() {
    return lock.isHeldByCurrentThread();
  }

  boolean isOpen() {
    return !closed && !leader.isBroken();
  }

  /** Runs a call under the lock of an open session, and shows its effects to other threads. */
  <T> T locked(Supplier<T> call) {
    if (token.lapse() instanceof String reason && !closed && !lock.isHeldByCurrentThread()) {
      status.end(reason);
    }
    if (leader.hasLostState() && !closed && !lock.isHeldByCurrentThread()) {
      status.end(LeaderRequirement.STATE_LOST);
    }
    leader.checkState();
    lock.lock();
    try {
      if (closed) {
        throw new DatabaseException(
            SqlState.CONNECTION_DOES_NOT_EXIST, endReason + "; connect again");
      }
      leader.check();
      followSettings.run();
      followSchemas.run();
      return call.get();
    } finally {
      status.show(transactions);
      unlock();
    }
  }

  void locked(Runnable call) {
    Supplier<Boolean> supplier =
        () -> {
          call.run();
          return Boolean.TRUE;
        };
    locked(supplier);
  }

  /**
   * Takes the lock for a read of one row; {@link #unlock} must follow. Does nothing and returns
   * false when the session is closed or the read would begin a transaction that stays open.
   */
  boolean lockForRead() {
    lock.lock();
    if (closed
        || !token.isUnchecked()
        || leader.isBroken()
        || transactions.starter().seesLatest()
        || (!transactions.autoCommit() && !transactions.isOpen())) {
      lock.unlock();
      return false;
    }
    followSettings.run();
    return true;
  }

  /** The open transaction, about to run a statement; null when the statement is one of its own. */
  @Nullable Transaction startRead() {
    return transactions.startRead();
  }

  void unlock() {
    try {
      if (transactions.open() instanceof Transaction open
          && lock.getHoldCount() == 1
          && running.isEmpty()) {
        open.releaseSnapshot();
      }
    } finally {
      lock.unlock();
    }
  }

  SessionStatus status() {
    return status;
  }

  /**
   * A statement has ended. That of a query happens outside the lock, when its rows have been read.
   */
  void ended(StatementActivity statement) {
    status.ended(statement);
    running.remove(statement);
    if (status.inTransaction() && lock.tryLock()) {
      unlock();
    }
  }

  void countStatement() {
    status.countStatement();
  }

  /** Sets the error that calls raise once the session is closed. */
  void setEndReason(String reason) {
    endReason = reason;
  }

  /**
   * Ends the transaction, and releases the rest under the lock. Returns false if it was closed
   * already.
   */
  boolean close(Runnable release) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      try {
        transactions.close();
      } finally {
        closed = true;
      }
      release.run();
      return true;
    } finally {
      lock.unlock();
    }
  }
}
