package io.phenixdb.sqltests.twophase;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Short ways to run SQL. Stateless. */
final class Jdbc {
  static final String OK = "ok";

  private Jdbc() {}

  /** Runs statements that a semicolon and a blank separate. */
  static void run(Connection connection, String statements) throws SQLException {
    for (String sql : statements.split("; ", -1)) {
      var _ = rows(connection, sql);
    }
  }

  /** The rows of a statement, with {@code |} between the columns. */
  static List<String> rows(Connection connection, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet result = statement.getResultSet()) {
          while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
              row.add(result.getString(i));
            }
            rows.add(row.toString());
          }
        }
      }
    }
    return rows;
  }

  /** {@link #OK}, or the SQLSTATE of the first statement that fails. */
  static String outcome(Connection connection, String statements) {
    try {
      run(connection, statements);
      return OK;
    } catch (SQLException e) {
      return String.valueOf(e.getSQLState());
    }
  }

  static List<String> prepared(Connection connection) throws SQLException {
    return rows(connection, "SELECT gid FROM pg_prepared_xacts ORDER BY gid");
  }
}
