package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.engine.SqlEngines;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A table of PhenixDB with a full-text index for each field, through SQL. */
final class PhenixFields implements FieldSystem {
  private static final String SEARCH =
      "SELECT id FROM document WHERE "
          + FIELDS.stream().map(PhenixFields::match).collect(Collectors.joining(" OR "))
          + " ORDER BY "
          + IntStream.range(0, FIELDS.size())
              .mapToObj(field -> WEIGHTS.get(field) + " * " + match(FIELDS.get(field)))
              .collect(Collectors.joining(" + "))
          + " DESC LIMIT 10";

  private final Connection connection;

  PhenixFields(Path folder) throws SQLException {
    this.connection = SqlEngines.phenixOnDisk(folder).connect();
  }

  private static String match(String field) {
    return "MATCH (" + field + ") AGAINST (?)";
  }

  @Override
  public String name() {
    return "PhenixDB";
  }

  @Override
  public void index(List<List<String>> documents) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE document (id INT PRIMARY KEY, title TEXT, body TEXT, tags TEXT)");
      insert(documents);
      for (String field : FIELDS) {
        statement.execute("CREATE FULLTEXT INDEX ON document (" + field + ")");
      }
      statement.execute("CHECKPOINT");
    }
  }

  private void insert(List<List<String>> documents) throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO document VALUES (?, ?, ?, ?)")) {
      for (int i = 0; i < documents.size(); i++) {
        insert.setInt(1, i);
        for (int field = 0; field < FIELDS.size(); field++) {
          insert.setString(field + 2, documents.get(i).get(field));
        }
        insert.addBatch();
        if (i % 10_000 == 9_999) {
          insert.executeBatch();
        }
      }
      insert.executeBatch();
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  @Override
  public List<Integer> best(String question) throws SQLException {
    List<Integer> found = new ArrayList<>();
    // The driver keeps the prepared statement of a text.
    try (PreparedStatement search = connection.prepareStatement(SEARCH)) {
      for (int parameter = 1; parameter <= 2 * FIELDS.size(); parameter++) {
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

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
