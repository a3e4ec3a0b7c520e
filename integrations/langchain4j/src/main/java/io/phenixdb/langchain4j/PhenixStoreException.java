package io.phenixdb.langchain4j;

import dev.langchain4j.exception.LangChain4jException;
import java.sql.SQLException;

/** Wraps a database error, whose SQLSTATE gives its kind. */
public final class PhenixStoreException extends LangChain4jException {
  private static final long serialVersionUID = 1L;

  PhenixStoreException(SQLException cause) {
    super(cause.getMessage() + " (SQLSTATE " + cause.getSQLState() + ")", cause);
  }

  /** What the database is asked. */
  interface Work<T> {
    T run() throws SQLException;
  }

  static <T> T run(Work<T> work) {
    try {
      return work.run();
    } catch (SQLException e) {
      throw new PhenixStoreException(e);
    }
  }
}
