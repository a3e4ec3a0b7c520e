package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection at READ COMMITTED, which prepares each statement once. Confined to one
 * thread at a time.
 */
final class Terminal implements AutoCloseable {
  private static final int BATCH_ROWS = 1_000;
  private static final int MAX_ATTEMPTS = 100;

  private final Connection connection;
  private final boolean sqlite;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final Map<PreparedStatement, Integer> batched = new LinkedHashMap<>();

  /** The statements of a transaction. */
  @FunctionalInterface
  interface Work {
    /** Returns false to roll the transaction back. */
    boolean run() throws SQLException;
  }

  Terminal(SqlEngine engine) throws SQLException {
    this.connection = engine.connect();
    this.sqlite = engine.url().startsWith("jdbc:sqlite:");
    if (!sqlite) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
    }
  }

  Connection connection() {
    return connection;
  }

  /** Runs a transaction, and runs it again after a deadlock or a serialization failure. */
  void transaction(boolean writes, Work work) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      if (sqlite) {
        // SQLite fails a reader that turns into a writer, so a writer takes the lock at once.
        SqlEngine.execute(connection, writes ? "BEGIN IMMEDIATE" : "BEGIN");
      }
      try {
        boolean commits = work.run();
        flush();
        end(commits);
        return;
      } catch (SQLException e) {
        end(false);
        if (attempt == MAX_ATTEMPTS || !String.valueOf(e.getSQLState()).startsWith("40")) {
          throw e;
        }
      }
    }
  }

  private void end(boolean commits) throws SQLException {
    if (sqlite) {
      SqlEngine.execute(connection, commits ? "COMMIT" : "ROLLBACK");
    } else if (commits) {
      connection.commit();
    } else {
      connection.rollback();
    }
  }

  /** Runs each statement in a transaction of its own. */
  void define(List<String> definitions) throws SQLException {
    for (String definition : definitions) {
      transaction(
          true,
          () -> {
            SqlEngine.execute(connection, definition);
            return true;
          });
    }
  }

  private PreparedStatement bind(String sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /** The rows of a query, as texts. */
  List<String[]> rows(String sql, Object... values) throws SQLException {
    List<String[]> rows = new ArrayList<>();
    try (ResultSet result = bind(sql, values).executeQuery()) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        String[] row = new String[width];
        for (int i = 0; i < width; i++) {
          row[i] = result.getString(i + 1);
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** The row of a query that must have exactly one. */
  String[] row(String sql, Object... values) throws SQLException {
    List<String[]> rows = rows(sql, values);
    if (rows.size() != 1) {
      throw new IllegalStateException(rows.size() + " rows of " + sql + Arrays.toString(values));
    }
    return rows.getFirst();
  }

  /** Runs a modification and returns its row count. */
  int update(String sql, Object... values) throws SQLException {
    return bind(sql, values).executeUpdate();
  }

  /** Adds a row to a batch, which is sent when it is full or the transaction ends. */
  void load(String sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = bind(sql, values);
    statement.addBatch();
    if (batched.merge(statement, 1, Integer::sum) == BATCH_ROWS) {
      flush();
    }
  }

  private void flush() throws SQLException {
    for (PreparedStatement statement : batched.keySet()) {
      statement.executeBatch();
    }
    batched.clear();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
