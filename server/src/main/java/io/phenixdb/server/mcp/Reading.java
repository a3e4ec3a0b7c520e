package io.phenixdb.server.mcp;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs what an assistant may run: one query at a time, which changes nothing, reaches nothing
 * outside of the database, and is cut off at a number of rows and seconds. Thread-safe.
 */
final class Reading {
  private static final Logger LOGGER = LoggerFactory.getLogger(Reading.class);

  private final String url;
  private final Properties properties;
  private final int maxRows;
  private final int timeoutSeconds;
  private final Map<Thread, Statement> running = new ConcurrentHashMap<>();

  Reading(String url, Properties properties, int maxRows, int timeoutSeconds) {
    this.url = url;
    this.properties = properties;
    this.maxRows = maxRows;
    this.timeoutSeconds = timeoutSeconds;
  }

  /** Opens a connection without these limits; the caller closes it. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(url, properties);
  }

  int maxRows() {
    return maxRows;
  }

  /** Cancels the query that a thread is running, if there is one. */
  void cancel(Thread thread) {
    try {
      if (running.get(thread) instanceof Statement query) {
        query.cancel();
      }
    } catch (SQLException e) {
      LOGGER.debug("a query was not cancelled, and may have ended", e);
    }
  }

  /** The rows of a query as JSON. */
  String answer(String sql, List<?> parameters) throws SQLException {
    try (Connection connection = connect()) {
      connection.setReadOnly(true);
      try (Statement limits = connection.createStatement()) {
        limits.execute("SET enable_external_access = off");
        limits.execute("SET enable_side_effects = off");
      }
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        if (statement.getMetaData() == null) {
          throw new SQLException(
              "only queries can be run here, statements that give rows", "0A000");
        }
        for (int i = 0; i < parameters.size(); i++) {
          statement.setObject(i + 1, parameters.get(i));
        }
        statement.setMaxRows(maxRows + 1);
        return query(statement, new AnswerText(maxRows)::of);
      }
    }
  }

  /** Reads the rows of a statement, which meanwhile has the time limit and can be cancelled. */
  <T> T query(PreparedStatement statement, RowReader<T> reader) throws SQLException {
    statement.setQueryTimeout(timeoutSeconds);
    running.put(Thread.currentThread(), statement);
    try (ResultSet rows = statement.executeQuery()) {
      return reader.read(rows);
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  /** Makes a value of some rows. */
  interface RowReader<T> {
    T read(ResultSet rows) throws SQLException;
  }
}
