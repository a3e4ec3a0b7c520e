package io.phenixdb.sqltests.index;

import io.phenixdb.sqltests.Spelling;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Runs statements for the tests of this package. */
final class Sql {
  private static final Pattern TIER_ROWS = Pattern.compile("(?:HOT|WARM|COLD): (\\d+) rows");

  private Sql() {}

  static void execute(Connection connection, String script) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.split(";\n")) {
        statement.execute(sql);
      }
    }
  }

  /** The rows of a query, each as one text. */
  static List<String> rows(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<String> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          StringJoiner row = new StringJoiner("|");
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(Spelling.of(result, i));
          }
          rows.add(row.toString());
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new SQLException(e.getMessage() + " in " + sql, e.getSQLState(), e);
    }
  }

  static String analyzed(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return String.join("\n", rows(connection, "EXPLAIN ANALYZE " + sql, parameters));
  }

  /** The table rows that an analyzed plan has read. */
  static long rowsRead(String plan) {
    return TIER_ROWS
        .matcher(plan)
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }
}
