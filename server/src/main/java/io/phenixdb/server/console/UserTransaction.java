package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Follows the statements that begin and end a transaction of the user's. Confined to one thread.
 */
final class UserTransaction {
  private final Connection connection;
  private boolean inTransaction;

  UserTransaction(Connection connection) {
    this.connection = connection;
  }

  /** Notes a statement that has run, which may have begun or ended the user's transaction. */
  void ran(String sql) {
    TokenCursor cursor = new TokenCursor(sql);
    if (cursor.takeAny("BEGIN", "START") != null) {
      inTransaction = true;
    } else if (cursor.takeAny("COMMIT", "END", "ROLLBACK", "ABORT", "PREPARE TRANSACTION") != null
        && !cursor.sees("PREPARED")
        && !cursor.sees("AS")
        && !cursor.skipPast("TO")) {
      inTransaction = cursor.skipPast("AND", "CHAIN");
    }
  }

  /** Whether statements run in a transaction of the user's. */
  boolean isOpen() throws SQLException {
    return inTransaction || !connection.getAutoCommit();
  }
}
