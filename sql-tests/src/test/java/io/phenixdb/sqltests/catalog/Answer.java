package io.phenixdb.sqltests.catalog;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The result of a query as texts, or its SQLSTATE.
 *
 * @param state empty unless the query failed
 */
record Answer(String state, List<String> columns, List<String> types, List<List<String>> rows) {
  static final String NULL = "NULL";

  static Answer of(Connection connection, String sql) {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      ResultSetMetaData shape = result.getMetaData();
      List<String> columns = new ArrayList<>();
      List<String> types = new ArrayList<>();
      for (int i = 1; i <= shape.getColumnCount(); i++) {
        columns.add(shape.getColumnLabel(i));
        types.add(shape.getColumnTypeName(i));
      }
      List<List<String>> rows = new ArrayList<>();
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= columns.size(); i++) {
          row.add(Objects.requireNonNullElse(result.getString(i), NULL));
        }
        rows.add(row);
      }
      return new Answer("", columns, types, rows);
    } catch (SQLException e) {
      return new Answer(String.valueOf(e.getSQLState()), List.of(), List.of(), List.of());
    }
  }

  /** The rows of a query that must succeed. */
  static List<List<String>> rows(Connection connection, String sql) {
    Answer answer = of(connection, sql);
    if (answer.failed()) {
      throw new IllegalStateException(answer.state() + ": " + sql);
    }
    return answer.rows();
  }

  boolean failed() {
    return !state.isEmpty();
  }

  Answer withRows(List<List<String>> others) {
    return new Answer(state, columns, types, others);
  }

  /** The values of some columns in each row. */
  List<List<String>> project(List<Integer> positions) {
    return rows.stream().map(row -> positions.stream().map(row::get).toList()).toList();
  }
}
