package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.sqltests.Spelling;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.StringJoiner;

/** A connection whose results are texts: columns separated by commas, rows by bars. */
record Client(Connection connection) implements AutoCloseable {
  static Client of(String url) throws SQLException {
    return new Client(DriverManager.getConnection(url));
  }

  /** Runs statements; returns the update count of the last one. */
  int run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
      return statement.getUpdateCount();
    }
  }

  String rows(String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      ResultSet result = statement.executeQuery();
      StringJoiner rows = new StringJoiner(" | ");
      while (result.next()) {
        StringJoiner row = new StringJoiner(", ");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(Spelling.of(result, i));
        }
        rows.add(row.toString());
      }
      return rows.toString();
    }
  }

  /** Asserts that a statement fails with an SQLSTATE and a message that has some parts. */
  SQLException fails(String state, String sql, String... parts) {
    SQLException failure =
        assertThrows(
            SQLException.class,
            () -> {
              try (Statement statement = connection.createStatement()) {
                if (statement.execute(sql)) {
                  for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    rows.getObject(1);
                  }
                }
              }
            },
            sql);
    assertEquals(state, failure.getSQLState(), failure.getMessage());
    for (String part : parts) {
      assertTrue(failure.getMessage().contains(part), failure.getMessage());
    }
    return failure;
  }

  /**
   * Asserts that the plan of a query has some parts. Names are compared without quotes and case.
   */
  void plans(String sql, String... parts) throws SQLException {
    String plan =
        rows("EXPLAIN " + sql).replace("\"", "").replace("`", "").toLowerCase(Locale.ROOT);
    for (String part : parts) {
      assertTrue(plan.contains(part.toLowerCase(Locale.ROOT)), plan);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
