package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.engine.SqlEngines;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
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
      new TextRows(connection).insert("document", documents);
      for (String field : FIELDS) {
        statement.execute("CREATE FULLTEXT INDEX ON document (" + field + ")");
      }
      statement.execute("CHECKPOINT");
    }
  }

  @Override
  public List<Integer> best(String question) throws SQLException {
    return new TextRows(connection).search(SEARCH, 2 * FIELDS.size(), question);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
