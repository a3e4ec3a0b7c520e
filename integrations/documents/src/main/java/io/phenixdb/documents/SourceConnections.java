package io.phenixdb.documents;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Takes a connection from a data source for each call. Thread-safe.
 *
 * <p>A connection without auto-commit is in the caller's transaction if the source has auto-commit
 * at other times, or if the transaction has changed rows already. Otherwise it comes from a pool
 * without auto-commit, which would roll the change back, so the change is committed here.
 */
final class SourceConnections implements Connections {
  private final DataSource source;
  private volatile boolean autoCommitSeen;

  SourceConnections(DataSource source) {
    this.source = source;
  }

  @Override
  public <T> T read(Work<T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return work.run(connection);
    }
  }

  @Override
  public void write(Change change) throws SQLException {
    try (Connection connection = source.getConnection()) {
      if (connection.getAutoCommit()) {
        autoCommitSeen = true;
      }
      if (autoCommitSeen || hasChangedRows(connection)) {
        change.run(connection);
      } else {
        commit(connection, change);
      }
    }
  }

  /** Makes a change on a connection without auto-commit, and commits all of it or nothing. */
  static void commit(Connection connection, Change change) throws SQLException {
    try {
      change.run(connection);
      connection.commit();
    } catch (SQLException | RuntimeException e) {
      connection.rollback();
      throw e;
    }
  }

  static boolean hasChangedRows(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT EXISTS (SELECT FROM pg_catalog.pg_locks WHERE pid = pg_backend_pid()"
                    + " AND mode = 'RowExclusiveLock')")) {
      return row.next() && row.getBoolean(1);
    }
  }
}
