package io.phenixdb.sqltests.commands;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.postgresql.jdbc.PgResultSet;

/**
 * What a statement gave through pgjdbc.
 *
 * @param state the SQLSTATE of an error, else empty
 * @param count the number in the command's tag, or -1 for rows
 * @param types the OIDs, or 0 for a type that a user or an extension defines
 */
record Answer(
    String state,
    String message,
    int count,
    List<String> labels,
    List<Integer> types,
    List<List<String>> rows) {
  private static final int FIRST_OWN_OID = 10_000;

  static Answer of(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      return statement.execute(sql)
          ? read(statement.getResultSet().unwrap(PgResultSet.class))
          : new Answer("", "", statement.getUpdateCount(), List.of(), List.of(), List.of());
    } catch (SQLException e) {
      // PhenixDB reports version 15, which has one state for RESTRICT and other foreign keys.
      String state = "23001".equals(e.getSQLState()) ? "23503" : String.valueOf(e.getSQLState());
      String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      return new Answer(state, message, 0, List.of(), List.of(), List.of());
    }
  }

  private static Answer read(PgResultSet result) throws SQLException {
    List<String> labels = new ArrayList<>();
    List<Integer> types = new ArrayList<>();
    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
      labels.add(result.getMetaData().getColumnLabel(i));
      types.add(result.getColumnOID(i) < FIRST_OWN_OID ? result.getColumnOID(i) : 0);
    }
    List<List<String>> rows = new ArrayList<>();
    while (result.next()) {
      List<String> row = new ArrayList<>();
      for (int i = 1; i <= labels.size(); i++) {
        row.add(Objects.requireNonNullElse(result.getString(i), "∅"));
      }
      rows.add(row);
    }
    return new Answer("", "", -1, labels, types, rows);
  }

  boolean failed() {
    return !state.isEmpty();
  }

  List<String> firstColumn() {
    return rows.stream().map(List::getFirst).sorted().toList();
  }

  /** The part that an equivalent statement has too: the columns of its labels, if it has rows. */
  Answer narrowedTo(Answer equivalent) {
    if (failed() || !labels.containsAll(equivalent.labels)) {
      return this;
    }
    List<Integer> kept =
        labels.equals(equivalent.labels)
            ? IntStream.range(0, labels.size()).boxed().toList()
            : equivalent.labels.stream().map(labels::indexOf).toList();
    return new Answer(
        state,
        message,
        equivalent.count,
        equivalent.labels,
        kept.stream().map(types::get).toList(),
        kept.isEmpty()
            ? List.of()
            : rows.stream().map(row -> kept.stream().map(row::get).toList()).toList());
  }

  /** All that is compared. */
  List<String> lines(boolean ordered) {
    List<String> lines =
        new ArrayList<>(
            IntStream.range(0, rows.size())
                .mapToObj(i -> (ordered ? i + 1 + ". " : "") + rows.get(i))
                .toList());
    if (!ordered) {
      lines.sort(null);
    }
    lines.addFirst(
        failed()
            ? state
            : count >= 0 ? "count " + count : labels + " " + types + " " + rows.size());
    return lines;
  }
}
