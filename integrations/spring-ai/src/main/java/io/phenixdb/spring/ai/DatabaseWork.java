package io.phenixdb.spring.ai;

import java.sql.SQLException;

/** A database call. */
@FunctionalInterface
interface DatabaseWork<T> {
  T run() throws SQLException;

  /** Does it; an error is an {@link IllegalStateException} with the {@link SQLException}. */
  static <T> T run(DatabaseWork<T> work) {
    try {
      return work.run();
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage() + " (SQLSTATE " + e.getSQLState() + ")", e);
    }
  }
}
