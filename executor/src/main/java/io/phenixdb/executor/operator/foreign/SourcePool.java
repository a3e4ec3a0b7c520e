package io.phenixdb.executor.operator.foreign;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.pool.HikariPool;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The connections of one user mapping. Thread-safe. */
final class SourcePool implements AutoCloseable {
  private static final int DEFAULT_SIZE = 10;
  private static final int DEFAULT_TIMEOUT_SECONDS = 10;

  /** HikariCP's shortest wait. Between two waits the statement can be cancelled. */
  private static final long WAIT_MILLIS = 250;

  private static final long IDLE_MILLIS = 60_000;

  private final ForeignLogin login;
  private final SourceErrors errors;
  private final Connector connector;
  private final HikariPool connections;
  private final int size;
  private final ScheduledExecutorService timer;
  private final int timeoutSeconds;

  SourcePool(ForeignLogin login, ScheduledExecutorService timer) {
    this.login = login;
    this.timer = timer;
    this.errors = new SourceErrors(login);
    this.timeoutSeconds =
        ForeignOption.CONNECT_TIMEOUT.number(login.server().options(), DEFAULT_TIMEOUT_SECONDS);
    this.connector = new Connector(login, errors, timeoutSeconds);
    this.size = ForeignOption.POOL_SIZE.number(login.server().options(), DEFAULT_SIZE);
    HikariConfig config = new HikariConfig();
    config.setPoolName("foreign-server-" + login.server().id());
    config.setDataSource(connector);
    config.setAutoCommit(false);
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(0);
    config.setIdleTimeout(IDLE_MILLIS);
    config.setConnectionTimeout(WAIT_MILLIS);
    config.setInitializationFailTimeout(-1);
    config.validate();
    // HikariDataSource would log each start and stop on the console of an embedding program.
    this.connections = new HikariPool(config);
  }

  /**
   * A connection without auto-commit, which the caller closes.
   *
   * @param cancelled raises an error if the statement must stop
   * @throws DatabaseException HV00N if the source cannot be reached, or all connections stay in use
   */
  SourceConnection connect(Runnable cancelled) {
    long start = System.nanoTime();
    while (true) {
      try {
        return new SourceConnection(
            connections.getConnection(), login, errors, timer, connections::evictConnection);
      } catch (SQLTransientConnectionException e) {
        cancelled.run();
        if (connector.failureSince(start) instanceof String reason) {
          throw errors.unreachable(reason);
        } else if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
          throw errors.unreachable(
              !isExhausted()
                  ? "it has not answered within its connect_timeout of " + timeoutSeconds + " s"
                  : "all "
                      + inUse()
                      + " connections are in use; end transactions, or raise its pool_size");
        }
      } catch (SQLException e) {
        throw errors.unreachable(errors.message(e));
      }
    }
  }

  boolean isExhausted() {
    return inUse() >= size;
  }

  /** How many connections are in use. */
  int inUse() {
    return connections.getActiveConnections();
  }

  @Override
  public void close() {
    if (login.dialect() == SourceDialect.PHENIXDB) {
      // Embedded databases close one at a time, and the one that has this pool may be closing.
      Thread.startVirtualThread(this::shutDown);
    } else {
      shutDown();
    }
  }

  private void shutDown() {
    try {
      connections.shutdown();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
