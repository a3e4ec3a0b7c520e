package io.phenixdb.torture.soak;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/**
 * A pooled connection for one run of a task.
 *
 * @param commitNanos told how long each commit took
 */
record Request(Connection connection, SplittableRandom random, LongConsumer commitNanos) {
  void begin() throws SQLException {
    connection.setAutoCommit(false);
  }

  void commit() throws SQLException {
    long start = System.nanoTime();
    connection.commit();
    commitNanos.accept(System.nanoTime() - start);
    connection.setAutoCommit(true);
  }

  /** The values of all rows of a statement, or its update count. */
  List<String> run(String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (!statement.execute()) {
        return List.of(Integer.toString(statement.getUpdateCount()));
      }
      List<String> values = new ArrayList<>();
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(String.valueOf(rows.getString(i)));
          }
        }
      }
      return values;
    }
  }

  /** Runs each line as a statement. */
  void runLines(String script) throws SQLException {
    for (String sql : script.lines().toList()) {
      run(sql);
    }
  }

  /** Requires a statement to give some values, which are separated by blanks. */
  void expect(Object expected, String sql, Object... parameters) throws SQLException {
    String found = String.join(" ", run(sql, parameters));
    if (!found.equals(expected.toString())) {
      throw new AssertionError(
          "%s with %s gave [%s], not [%s]".formatted(sql, List.of(parameters), found, expected));
    }
  }
}
