package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.ChangeApplier;
import io.phenixdb.migration.destination.ChangeSink;
import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Applies the source's transactions to the target. Several share one transaction of the target,
 * which also stores the position after the last. No transaction is split, and the source hears of a
 * position only when it is durable. Used once, by one thread.
 */
final class Replay {
  private static final String DIRECTION = "source to target";
  private static final Duration BATCH_TIME = Duration.ofMillis(200);

  /** How often the position is stored while only other tables change. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(5);

  private final Migration migration;
  private final SqlConnection session;
  private final ChangeSink sink;
  private final Lag lag;
  private long stored;
  private long position;
  private long changes;
  private boolean inTransaction;
  private boolean described;
  private @Nullable Instant lastCommit;
  private long batchStartNanos = System.nanoTime();
  private long storedNanos = System.nanoTime();

  /** Says whether a follower should stop. */
  interface Stop {
    Stop NEVER = () -> false;

    boolean isWanted() throws SQLException;
  }

  private Replay(Migration migration, SqlConnection session, ChangeSink sink, Lag lag)
      throws SQLException {
    this.migration = migration;
    this.session = session;
    this.sink = sink;
    this.lag = lag;
    this.stored = migration.position();
    this.position = stored;
  }

  /** Applies exactly the transactions before a position. */
  static void catchUp(Migration migration, long until) throws SQLException {
    follow(migration, until, Stop.NEVER, new Lag(migration.out()));
  }

  static void catchUpCopiedChunks(Migration migration, long until) throws SQLException {
    try (SqlConnection session = migration.target().connectAsReplica()) {
      new Replay(
              migration,
              session,
              new CopiedChunks(session, migration.plan()),
              new Lag(migration.out()))
          .run(until, Stop.NEVER);
    }
  }

  /** Applies transactions until the position is reached or a stop is wanted. */
  static void follow(Migration migration, long until, Stop stop, Lag lag) throws SQLException {
    try (SqlConnection session = migration.target().connectAsReplica()) {
      new Replay(
              migration,
              session,
              new ChangeApplier(session, migration.tables(), migration.plan().cascades()),
              lag)
          .run(until, stop);
    }
  }

  private void run(long until, Stop stop) throws SQLException {
    session.jdbc().setAutoCommit(false);
    session.jdbc().setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    session.execute("SET CONSTRAINTS ALL DEFERRED");
    try (ChangeLog.Reader log = migration.changeLog().read(position)) {
      while (position < until) {
        LogEvent event = log.next();
        if (event != null) {
          take(event, until);
        }
        boolean due = System.nanoTime() - batchStartNanos > BATCH_TIME.toNanos();
        if (!inTransaction && (due || (event == null && changes > 0))) {
          endBatch(log, event == null);
          if (stop.isWanted()) {
            return;
          }
        }
      }
      commit(log);
    }
  }

  private void take(LogEvent event, long until) throws SQLException {
    switch (event) {
      case LogEvent.Begin begin when begin.position() >= until -> position = until;
      case LogEvent.Begin _ -> inTransaction = true;
      case LogEvent.Commit commit -> {
        inTransaction = false;
        position = commit.position();
        lastCommit = commit.time();
      }
      case LogEvent.Idle idle -> position = Math.max(position, Math.min(idle.position(), until));
      case LogEvent.Described _ -> described = true;
      case Change change -> {
        sink.apply(change);
        changes++;
      }
    }
  }

  private void endBatch(ChangeLog.Reader log, boolean idle) throws SQLException {
    long applied = changes;
    if (changes > 0 || described || System.nanoTime() - storedNanos > IDLE_TIME.toNanos()) {
      commit(log);
    }
    Instant last = lastCommit;
    lag.record(
        DIRECTION,
        applied,
        last == null || (idle && applied == 0)
            ? Duration.ZERO
            : Duration.between(last, Instant.now()));
    lastCommit = null;
    batchStartNanos = System.nanoTime();
  }

  private void commit(ChangeLog.Reader log) throws SQLException {
    if (described) {
      migration.requireUnaltered();
      described = false;
    }
    sink.flush();
    if (position != stored) {
      new MigrationState(session).advance(stored, position);
    }
    session.jdbc().commit();
    session.execute("SET CONSTRAINTS ALL DEFERRED");
    stored = position;
    storedNanos = System.nanoTime();
    changes = 0;
    log.acknowledge(stored);
  }
}
