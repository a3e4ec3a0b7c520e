package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.ChangeApplier;
import io.phenixdb.migration.destination.ChangeSink;
import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
  private final ChangeLog.Reader log;
  private final List<String> skipped;
  private final Lag lag;
  private long stored;
  private long position;
  private long changes;
  private boolean inTransaction;

  private @Nullable Instant lastCommit;
  private long batchStartNanos = System.nanoTime();
  private long storedNanos = System.nanoTime();

  /** Says whether a follower should stop. */
  interface Stop {
    Stop NEVER = () -> false;

    boolean isWanted() throws SQLException;
  }

  private Replay(
      Migration migration, SqlConnection session, ChangeLog.Reader log, ChangeSink sink, Lag lag)
      throws SQLException {
    this.log = log;
    this.skipped = migration.state().notes(MigrationState.Note.SKIPPED);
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

  /** Applies the backlog first if writers would otherwise wait for that during a snapshot. */
  static void prepareSnapshot(Migration migration) throws SQLException {
    if (!migration.source().withoutSnapshots(migration.tables()).isEmpty()) {
      catchUp(migration, migration.changeLog().end());
    }
  }

  /** Applies transactions until the position is reached or a stop is wanted. */
  static void follow(Migration migration, long until, Stop stop, Lag lag) throws SQLException {
    Set<String> unfollowed = Set.copyOf(migration.state().notes(MigrationState.Note.UNFOLLOWED));
    List<Table> tables =
        migration.tables().stream()
            .filter(table -> !unfollowed.contains(table.source().sql()))
            .toList();
    boolean whole =
        migration.state().chunks().stream()
            .allMatch(chunk -> chunk.done() || unfollowed.contains(chunk.table()));
    Cascades cascades = Cascades.reaching(tables, migration.plan().schema());
    if (cascades.obstacle(tables).orElse(null) instanceof String obstacle) {
      throw new MigrationException(
          obstacle + ". The step recopy with --exclude removes the table from the migration.");
    }
    List<Table> read = Stream.concat(tables.stream(), cascades.otherParents().stream()).toList();
    try (SqlConnection session = migration.target().connectAsReplica();
        ChangeLog.Reader log =
            migration
                .source()
                .changeLog(migration.status().name(), read)
                .read(migration.position())) {
      ChangeSink sink =
          whole
              ? new ChangeApplier(session, tables, cascades.actions(), log::collationKeys)
              : new CopiedChunks(session, tables, cascades.actions());
      new Replay(migration, session, log, sink, lag).run(until, stop);
    }
  }

  private void run(long until, Stop stop) throws SQLException {
    session.jdbc().setAutoCommit(false);
    session.jdbc().setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    session.execute("SET CONSTRAINTS ALL DEFERRED");

    while (position < until) {
      LogEvent event = log.next();
      if (event != null) {
        take(event, until);
      }
      boolean due = System.nanoTime() - batchStartNanos > BATCH_TIME.toNanos();
      if (!inTransaction && (due || (event == null && changes > 0))) {
        endBatch(event == null);
        if (stop.isWanted()) {
          return;
        }
      }
    }
    commit();
  }

  private void take(LogEvent event, long until) throws SQLException {
    switch (event) {
      case LogEvent.Begin begin when begin.position() >= until -> position = until;
      case LogEvent.Begin _ -> {
        inTransaction = true;
        sink.begin();
      }
      case LogEvent.Commit commit -> {
        inTransaction = false;
        position = commit.position();
        lastCommit = commit.time();
      }
      case LogEvent.Idle idle -> position = Math.max(position, Math.min(idle.position(), until));
      case LogEvent.Unknown unknown -> requireSkipped(unknown);
      case Change change -> {
        sink.apply(change);
        changes++;
      }
    }
  }

  private void requireSkipped(LogEvent.Unknown event) {
    if (!skipped.contains(Long.toString(event.position()))) {
      throw new MigrationException(
          "the source's log contains %s, which cannot be followed. Run the step verify with --skip %s to pass it, and the step recopy with --table for each table that then differs."
              .formatted(event.description(), event.position()));
    }
    migration.steps().warn("skipped " + event.description());
  }

  private void endBatch(boolean idle) throws SQLException {
    long applied = changes;
    if (changes > 0 || System.nanoTime() - storedNanos > IDLE_TIME.toNanos()) {
      commit();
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

  private void commit() throws SQLException {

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
