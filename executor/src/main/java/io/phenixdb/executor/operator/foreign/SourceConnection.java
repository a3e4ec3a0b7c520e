package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.storage.error.DatabaseException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pooled connection whose calls can be cancelled. A timer watches each call. When the local
 * statement must stop, it cancels the remote one; if that does not help, it aborts the connection.
 * Used by one thread at a time.
 */
final class SourceConnection implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(SourceConnection.class);
  private static final long WATCH_MILLIS = 50;
  private static final Duration CANCEL_GRACE = Duration.ofSeconds(2);
  private static final Duration ROLLBACK_TIMEOUT = Duration.ofSeconds(30);

  private final Connection connection;
  private final ForeignLogin login;
  private final SourceErrors errors;
  private final ScheduledExecutorService timer;
  private final Consumer<Connection> evict;
  private volatile @Nullable Statement current;

  /** Work with a connection. */
  @FunctionalInterface
  interface Call<T> {
    T run(Connection connection) throws SQLException;
  }

  /** Work without a result. */
  @FunctionalInterface
  interface Step {
    void run(Connection connection) throws SQLException;
  }

  SourceConnection(
      Connection connection,
      ForeignLogin login,
      SourceErrors errors,
      ScheduledExecutorService timer,
      Consumer<Connection> evict) {
    this.connection = connection;
    this.login = login;
    this.errors = errors;
    this.timer = timer;
    this.evict = evict;
  }

  ForeignLogin login() {
    return login;
  }

  /** Says which statement a cancellation is for. */
  void running(Statement statement) {
    current = statement;
  }

  /**
   * Runs a call.
   *
   * @param action what an error says could not be done
   * @param cancelled raises an error if the call must stop; another thread runs it too
   */
  <T> T call(String action, Runnable cancelled, Call<T> call) {
    Watch watch = new Watch(cancelled);
    ScheduledFuture<?> watching =
        timer.scheduleWithFixedDelay(watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    try {
      return call.run(connection);
    } catch (SQLException e) {
      cancelled.run();
      throw errors.of(e, action);
    } finally {
      watching.cancel(false);
      watch.finish();
      current = null;
    }
  }

  /** Runs a step as {@link #call} does. */
  void run(String action, Runnable cancelled, Step step) {
    var _ =
        call(
            action,
            cancelled,
            jdbc -> {
              step.run(jdbc);
              return true;
            });
  }

  /** Runs a step that undoes or releases something, even for a statement that was cancelled. */
  void cleanUp(String action, Step step) {
    run(action, deadline(ROLLBACK_TIMEOUT), step);
  }

  /** A check that raises HV00N after some time. */
  Runnable deadline(Duration timeout) {
    long start = System.nanoTime();
    return () -> {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw errors.unreachable("it has not answered for " + timeout.toSeconds() + " s");
      }
    };
  }

  /** Rolls back and returns the connection to its pool. One that fails is closed permanently. */
  @Override
  public void close() {
    try {
      cleanUp(
          "roll back",
          jdbc -> {
            jdbc.rollback();
            jdbc.close();
          });
    } catch (RuntimeException e) {
      LOGGER.debug("a connection to {} is discarded: {}", login.server(), errors.message(e));
      evict.accept(connection);
    }
  }

  private void cancel() {
    try {
      if (login.dialect() == SourceDialect.POSTGRESQL) {
        // Its Statement.cancel does nothing while more rows are being fetched.
        Connection driver = connection.unwrap(Connection.class);
        driver.getClass().getMethod("cancelQuery").invoke(driver);
      } else if (current instanceof Statement statement) {
        statement.cancel();
      }
    } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
      LOGGER.debug("a statement on {} was not cancelled: {}", login.server(), errors.message(e));
    }
  }

  private void abort() {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException | RuntimeException e) {
      LOGGER.debug("a connection to {} was not aborted: {}", login.server(), errors.message(e));
    }
  }

  /** Watches one call. Cancelling may block, so the timer's thread leaves it to another. */
  private final class Watch implements Runnable {
    private final Runnable cancelled;
    private @Nullable Thread cancelling;
    private long firstCancelNanos;
    private boolean finished;

    Watch(Runnable cancelled) {
      this.cancelled = cancelled;
    }

    @Override
    public synchronized void run() {
      if (finished || !mustStop()) {
        return;
      }
      if (cancelling == null) {
        firstCancelNanos = System.nanoTime();
      } else if (System.nanoTime() - firstCancelNanos > CANCEL_GRACE.toNanos()) {
        finished = true;
        cancelling = Thread.startVirtualThread(SourceConnection.this::abort);
        return;
      }
      // A cancellation that arrives before its statement is lost, so it is repeated.
      if (cancelling == null || !cancelling.isAlive()) {
        cancelling = Thread.startVirtualThread(SourceConnection.this::cancel);
      }
    }

    private boolean mustStop() {
      try {
        cancelled.run();
        return false;
      } catch (DatabaseException e) {
        return true;
      }
    }

    /** Waits for a cancellation under way, which would otherwise hit the next statement. */
    void finish() {
      Thread pending;
      synchronized (this) {
        finished = true;
        pending = cancelling;
      }
      try {
        if (pending != null && !pending.join(CANCEL_GRACE)) {
          abort();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
