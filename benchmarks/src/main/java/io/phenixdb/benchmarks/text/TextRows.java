package io.phenixdb.benchmarks.text;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Inserts and searches rows that have an id and some texts. */
record TextRows(Connection connection) {
  private static final int BATCH_ROWS = 10_000;

  /** Inserts rows in one transaction. Their ids are their positions. */
  void insert(String table, List<List<String>> rows) throws SQLException {
    connection.setAutoCommit(false);
    String sql = "INSERT INTO " + table + " VALUES (?" + ", ?".repeat(rows.getFirst().size()) + ")";
    try (PreparedStatement insert = connection.prepareStatement(sql)) {
      for (int id = 0; id < rows.size(); id++) {
        insert.setInt(1, id);
        for (int field = 0; field < rows.get(id).size(); field++) {
          insert.setString(field + 2, rows.get(id).get(field));
        }
        insert.addBatch();
        if ((id + 1) % BATCH_ROWS == 0) {
          insert.executeBatch();
        }
      }
      insert.executeBatch();
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  /** The ids that a query returns, with a question for each of its parameters. */
  List<Integer> search(String query, int parameters, String question) throws SQLException {
    List<Integer> found = new ArrayList<>();
    // The driver keeps the prepared statement of a text.
    try (PreparedStatement search = connection.prepareStatement(query)) {
      for (int parameter = 1; parameter <= parameters; parameter++) {
        search.setString(parameter, question);
      }
      try (ResultSet rows = search.executeQuery()) {
        while (rows.next()) {
          found.add(rows.getInt(1));
        }
      }
    }
    return found;
  }
}
