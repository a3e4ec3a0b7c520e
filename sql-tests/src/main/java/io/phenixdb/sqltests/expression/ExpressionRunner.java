package io.phenixdb.sqltests.expression;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions on one database. Confined to one thread. */
final class ExpressionRunner {
  private final Connection connection;
  private String zone = "";

  /**
   * What an expression gave.
   *
   * @param state empty without an error
   * @param text the value or the error's message
   */
  record Outcome(String state, String type, @Nullable String text) {
    boolean failed() {
      return !state.isEmpty();
    }

    /** Whether the expression has no meaning, whatever the values are. */
    boolean isRefusal() {
      return state.startsWith("42") || state.equals("0A000");
    }

    @Override
    public String toString() {
      return failed()
          ? state + " " + String.valueOf(text).lines().findFirst().orElse("")
          : text + " (" + type + ")";
    }
  }

  /** Creates the table of edge values. */
  ExpressionRunner(Connection connection) throws SQLException {
    this.connection = connection;
    for (String sql : EdgeValue.table()) {
      execute(sql);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  Outcome run(RandomExpression expression, RandomExpression.Form form) throws SQLException {
    if (!zone.equals(expression.zone())) {
      zone = expression.zone();
      execute("SET TIME ZONE '" + zone + "'");
    }
    try (PreparedStatement statement = connection.prepareStatement(expression.query(form))) {
      List<EdgeValue> parameters = expression.parameters(form);
      for (int i = 0; i < parameters.size(); i++) {
        statement.setObject(i + 1, parameters.get(i).text(), Types.OTHER);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return new Outcome(
            "",
            rows.getMetaData().getColumnTypeName(1),
            rows.next() ? rows.getString(1) : "no row");
      }
    } catch (SQLException e) {
      return new Outcome(Objects.requireNonNullElse(e.getSQLState(), "XX000"), "", e.getMessage());
    }
  }
}
