package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.Connection;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction on a source. Each statement that writes begins with a remote savepoint, which is
 * tied to a position of the local transaction. Its monitor guards the connection and the cursors.
 */
final class RemoteTransaction {
  private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(1);

  private final SourceConnection connection;
  private final Runnable onFailure;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private final List<RemoteCursor> cursors = new ArrayList<>();

  /** An error aborts a transaction of PostgreSQL. After a failed read it continues from here. */
  private @Nullable Savepoint beforeReads;

  /** Why nothing more can be done in it, or null. */
  private @Nullable DatabaseException lost;

  /** Whether the latest mark covers writes that are undone locally, and others that are not. */
  private boolean partlyUndone;

  /**
   * A savepoint before the writes that began at the local positions {@code first} to {@code last}.
   */
  private record Mark(Savepoint savepoint, int first, int last) {}

  /** Tells whether the local transaction may still be rolled back to a position in a range. */
  @FunctionalInterface
  interface RollbackTargets {
    boolean existBetween(int after, int upTo);
  }

  RemoteTransaction(SourceConnection connection, Runnable onFailure) {
    this.connection = connection;
    this.onFailure = onFailure;
  }

  SourceConnection connection() {
    return connection;
  }

  ForeignLogin login() {
    return connection.login();
  }

  synchronized void makeSerializable(Runnable cancelled) {
    connection.run(
        "begin a transaction",
        cancelled,
        jdbc -> jdbc.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE));
  }

  /** Raises the error after which the transaction cannot continue. */
  synchronized void requireUsable() {
    if (lost != null) {
      throw new DatabaseException(
          lost.state(), "the remote transaction has ended; roll back: " + lost.getMessage());
    } else if (partlyUndone) {
      throw new DatabaseException(
          SqlState.FOREIGN_SERVER_ERROR,
          "a failed statement cannot be undone alone on " + login().server() + "; roll back");
    }
  }

  /** Makes the connection ready for a cursor's query. */
  synchronized void beginRead(RemoteCursor cursor, String action, Runnable cancelled) {
    if (login().dialect() == SourceDialect.MYSQL) {
      spoolCursors(); // Its protocol has one result at a time, and the driver would buffer the
      // other.
    }
    requireUsable();
    if (login().dialect() == SourceDialect.POSTGRESQL && beforeReads == null) {
      beforeReads = read(action, cancelled, Connection::setSavepoint);
    }
    cursors.add(cursor);
  }

  synchronized void endRead(RemoteCursor cursor) {
    cursors.remove(cursor);
  }

  /** Runs a call that reads. The transaction goes on after a failure, if the source allows that. */
  synchronized <T> T read(String action, Runnable cancelled, SourceConnection.Call<T> call) {
    try {
      return connection.call(action, cancelled, call);
    } catch (DatabaseException failure) {
      failed(failure);
      if (lost == null && login().dialect() == SourceDialect.POSTGRESQL) {
        if (beforeReads instanceof Savepoint savepoint) {
          undo(savepoint);
        } else {
          lost = failure;
        }
      }
      throw failure;
    }
  }

  /**
   * Begins the writes of a statement. Savepoints that no rollback can reach are released, so that a
   * long transaction does not nest them without end.
   */
  synchronized void beginWrite(int position, RollbackTargets targets, Runnable cancelled) {
    spoolCursors(); // They must not see the writes.
    requireUsable();
    beforeReads = null;
    try {
      connection.run(
          "set a savepoint",
          cancelled,
          jdbc -> {
            while (marks.size() > 1) {
              Mark latest = marks.pop();
              Mark before = marks.getFirst();
              if (targets.existBetween(before.last(), latest.first())) {
                marks.push(latest);
                break;
              }
              marks.pop();
              marks.push(new Mark(before.savepoint(), before.first(), latest.last()));
              jdbc.releaseSavepoint(latest.savepoint());
            }
            marks.push(new Mark(jdbc.setSavepoint(), position, position));
          });
    } catch (DatabaseException failure) {
      lost = failure;
      throw failure;
    }
  }

  /**
   * Runs a call that writes. After a failure the caller rolls back to before {@link #beginWrite}.
   */
  synchronized <T> T write(String action, Runnable cancelled, SourceConnection.Call<T> call) {
    spoolCursors();
    requireUsable();
    beforeReads = null;
    try {
      return connection.call(action, cancelled, call);
    } catch (DatabaseException failure) {
      failed(failure);
      throw failure;
    }
  }

  private void failed(DatabaseException failure) {
    onFailure.run();
    if (failure.state() == SqlState.SERIALIZATION_FAILURE
        || failure.state() == SqlState.FOREIGN_CONNECTION_FAILURE) {
      lost = failure;
    }
  }

  private void spoolCursors() {
    List.copyOf(cursors).forEach(RemoteCursor::spool);
  }

  /** Undoes the writes that began at a local position or later. */
  synchronized void rollbackTo(int position) {
    Mark oldest = null;
    while (!marks.isEmpty() && marks.getFirst().first() >= position) {
      oldest = marks.pop();
      partlyUndone = false;
    }
    partlyUndone |= !marks.isEmpty() && marks.getFirst().last() >= position;
    if (oldest != null && lost == null) {
      spoolCursors();
      beforeReads = null;
      undo(oldest.savepoint());
    }
  }

  private void undo(Savepoint savepoint) {
    try {
      connection.cleanUp("roll back to a savepoint", jdbc -> jdbc.rollback(savepoint));
    } catch (DatabaseException failure) {
      lost = failure;
    }
  }

  synchronized boolean hasChanges() {
    return !marks.isEmpty();
  }

  synchronized void commit() {
    spoolCursors();
    requireUsable();
    try {
      connection.run("commit", connection.deadline(COMMIT_TIMEOUT), Connection::commit);
    } catch (DatabaseException failure) {
      throw failure.state() != SqlState.FOREIGN_CONNECTION_FAILURE
          ? failure
          : new DatabaseException(
              failure.state(),
              failure.getMessage() + "; it is unknown whether that server has committed");
    }
  }

  /** Rolls back what is not committed, and gives the connection up. */
  synchronized void end() {
    List.copyOf(cursors).forEach(RemoteCursor::abandon);
    lost = new DatabaseException(SqlState.INVALID_CURSOR_STATE, "its local transaction has ended");
    connection.close();
  }
}
