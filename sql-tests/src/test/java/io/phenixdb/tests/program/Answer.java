package io.phenixdb.tests.program;

import java.sql.Connection;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a statement gave, and what the tables held after it.
 *
 * @param state the SQLSTATE of an error, else empty
 * @param result the types and then the sorted rows, or the count of changed rows
 * @param contents the rows of each table in the order of a scan
 */
record Answer(
    String state, String message, List<String> result, Map<String, List<String>> contents) {

  static Answer of(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      List<String> result = new ArrayList<>();
      if (statement.execute(sql)) {
        read(statement.getResultSet(), result);
      } else if (sql.matches("(?s)(INSERT|UPDATE|DELETE|MERGE|WITH) .*")) {
        result.add("count " + statement.getUpdateCount());
      }
      return new Answer("", "", result, Map.of());
    } catch (SQLException e) {
      // PhenixDB reports version 15, which has one state for RESTRICT and other foreign keys.
      String state = "23001".equals(e.getSQLState()) ? "23503" : String.valueOf(e.getSQLState());
      return new Answer(state, e.getMessage(), List.of(), Map.of());
    }
  }

  private static void read(ResultSet rows, List<String> result) throws SQLException {
    ResultSetMetaData columns = rows.getMetaData();
    List<String> values = new ArrayList<>();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      values.add(JDBCType.valueOf(columns.getColumnType(i)).getName());
    }
    String types = String.join("|", values);
    while (rows.next()) {
      for (int i = 1; i <= values.size(); i++) {
        values.set(i - 1, rows.getString(i));
      }
      result.add(String.join("|", values));
    }
    Collections.sort(result);
    result.addFirst(types);
  }

  boolean failed() {
    return !state.isEmpty();
  }

  /** This answer with the contents of the tables. */
  Answer in(Connection connection, List<String> tables) throws SQLException {
    Map<String, List<String>> found = new TreeMap<>();
    // The sequence has gaps where changes were undone.
    StringBuilder query =
        new StringBuilder(
            "SELECT 'note', (rank() OVER (ORDER BY step), event, x, y)::text FROM note");
    found.put("note", new ArrayList<>());
    for (String table : tables) {
      query.append(" UNION ALL SELECT '%s', r::text FROM ONLY %1$s AS r".formatted(table));
      found.put(table, new ArrayList<>());
    }
    try (PreparedStatement statement = connection.prepareStatement(query.toString());
        ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        found.get(rows.getString(1)).add(rows.getString(2));
      }
    }
    return new Answer(state, message, result, found);
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("state " + state + ", result " + result));
    contents.forEach((table, rows) -> lines.add(table + " " + rows.stream().sorted().toList()));
    return lines;
  }

  boolean agreesWith(Answer other) {
    return lines().equals(other.lines());
  }

  /** What rarely depends on the order of rows: the error, and the numbers of rows. */
  List<Object> outline() {
    return List.of(state, result.size(), contents.values().stream().map(List::size).toList());
  }

  /** The parts that another answer does not have. */
  String without(Answer other) {
    return Stream.concat(
            lines().stream().filter(line -> !other.lines().contains(line)),
            message.lines().limit(1))
        .collect(Collectors.joining("\n--   "));
  }
}
