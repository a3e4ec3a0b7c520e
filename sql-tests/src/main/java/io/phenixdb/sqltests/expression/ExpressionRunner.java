package io.phenixdb.sqltests.expression;

import io.phenixdb.sqltests.expression.RandomExpression.Form;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions on one database. Confined to one thread. */
final class ExpressionRunner {
  private static final String INTERNAL_ERROR = "XX000";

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

  /** Whether two texts are equal values of the second one's type; JSON is compared by content. */
  boolean areEqual(Outcome one, Outcome other) {
    String type = other.type().equals("json") ? "jsonb" : other.type();
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT CAST(? AS " + type + ") = CAST(? AS " + type + ")")) {
      statement.setObject(1, one.text(), Types.OTHER);
      statement.setObject(2, other.text(), Types.OTHER);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() && rows.getBoolean(1);
      }
    } catch (SQLException noValueOfTheType) {
      return false;
    }
  }

  Outcome run(RandomExpression expression, Form form) throws SQLException {
    return inOneQuery(List.of(expression), form).getFirst();
  }

  /**
   * The outcomes of expressions in one time zone. They share a query unless one of them fails, so
   * this is quick if few do.
   */
  List<Outcome> run(List<RandomExpression> expressions, Form form) throws SQLException {
    List<Outcome> outcomes = expressions.isEmpty() ? List.of() : inOneQuery(expressions, form);
    if (expressions.size() <= 1 || !outcomes.getFirst().failed()) {
      return outcomes;
    }
    int half = expressions.size() / 2;
    List<Outcome> parts = new ArrayList<>(run(expressions.subList(0, half), form));
    parts.addAll(run(expressions.subList(half, expressions.size()), form));
    if (parts.stream().noneMatch(Outcome::failed)) {
      parts.set(0, new Outcome(INTERNAL_ERROR, "", "only beside others: " + outcomes.getFirst()));
    }
    return parts;
  }

  /** One outcome for each expression, or the query's error alone. */
  private List<Outcome> inOneQuery(List<RandomExpression> expressions, Form form)
      throws SQLException {
    if (!zone.equals(expressions.getFirst().zone())) {
      zone = expressions.getFirst().zone();
      execute("SET TIME ZONE '" + zone + "'");
    }
    String query =
        expressions.stream()
            .map(expression -> expression.text(form))
            .collect(Collectors.joining(", ", "SELECT ", form == Form.LITERAL ? "" : " FROM edge"));
    List<EdgeValue> parameters =
        expressions.stream().flatMap(expression -> expression.parameters(form).stream()).toList();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      for (int i = 0; i < parameters.size(); i++) {
        statement.setObject(i + 1, parameters.get(i).text(), Types.OTHER);
      }
      try (ResultSet rows = statement.executeQuery()) {
        boolean found = rows.next();
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 1; i <= expressions.size(); i++) {
          outcomes.add(
              new Outcome(
                  "",
                  rows.getMetaData().getColumnTypeName(i),
                  found ? rows.getString(i) : "no row"));
        }
        return outcomes;
      }
    } catch (SQLException e) {
      String state = Objects.requireNonNullElse(e.getSQLState(), INTERNAL_ERROR);
      return List.of(new Outcome(state, "", e.getMessage()));
    } catch (RuntimeException e) {
      return List.of(new Outcome(INTERNAL_ERROR, "", e.toString()));
    }
  }
}
