package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Sees to it that the rows of a COPY that come in several statements are loaded all or not at all,
 * in the transaction that is open or in one of their own. Confined to one thread.
 */
final class CopyTransaction {
  private static final String SAVEPOINT = "phenix_copy";

  /** Runs one of the statements; returns how many rows it has loaded. */
  @FunctionalInterface
  interface Part {
    long run() throws SQLException;
  }

  private final Connection connection;
  private boolean inTransaction;
  private boolean begun;
  private boolean own;
  private boolean failed;
  private long rows;

  CopyTransaction(Connection connection) {
    this.connection = connection;
  }

  /**
   * Runs the next part, unless one before it has failed.
   *
   * @param last whether no more rows follow
   * @return rows loaded so far
   */
  long run(boolean last, Part part) throws SQLException {
    if (!begun && !last) {
      begin();
    }
    try {
      rows += failed ? 0 : part.run();
      long loaded = rows;
      if (last) {
        end(failed ? "" : own ? "COMMIT" : "RELEASE SAVEPOINT " + SAVEPOINT);
      }
      return loaded;
    } catch (SQLException e) {
      boolean wasBegun = begun;
      end(own ? "ROLLBACK" : "ROLLBACK TO SAVEPOINT " + SAVEPOINT);
      begun = wasBegun && !last;
      failed = begun;
      throw e;
    }
  }

  /** Notes a statement that has run, which may have begun or ended the user's transaction. */
  void ran(String sql) {
    TokenCursor cursor = new TokenCursor(sql);
    if (cursor.takeAny("BEGIN", "START") != null) {
      inTransaction = true;
    } else if (cursor.takeAny("COMMIT", "END", "ROLLBACK", "ABORT") != null
        && !cursor.skipPast("TO")) {
      inTransaction = cursor.skipPast("AND", "CHAIN");
    }
  }

  /** Whether statements run in a transaction of the user's. */
  boolean inTransaction() throws SQLException {
    return inTransaction || !connection.getAutoCommit();
  }

  private void begin() throws SQLException {
    own = !inTransaction();
    execute(own ? "BEGIN" : "SAVEPOINT " + SAVEPOINT);
    begun = true;
  }

  private void end(String sql) throws SQLException {
    boolean open = begun && !sql.isEmpty();
    begun = false;
    failed = false;
    rows = 0;
    if (open) {
      execute(sql);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
