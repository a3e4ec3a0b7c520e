package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** A table of PhenixDB in files, through SQL. */
final class PhenixTexts implements TextSystem {
  private final Path folder;
  private final Connection connection;

  PhenixTexts(Path folder) throws SQLException {
    this.folder = folder;
    this.connection = SqlEngines.phenixOnDisk(folder).connect();
    run("CREATE TABLE note (id INT PRIMARY KEY, text VARCHAR)");
  }

  private void run(String sql) throws SQLException {
    SqlEngine.execute(connection, sql);
  }

  @Override
  public String name() {
    return "PhenixDB";
  }

  @Override
  public void index() throws SQLException {
    run("CREATE FULLTEXT INDEX ON note (text)");
  }

  /** The rows are in the table first, so that the index alone is measured. */
  @Override
  public void take(List<String> texts) throws SQLException {
    new TextRows(connection).insert("note", texts.stream().map(List::of).toList());
  }

  @Override
  public List<Integer> best(String question) throws SQLException {
    return new TextRows(connection)
        .search(
            "SELECT id, MATCH (text) AGAINST (?) AS score FROM note ORDER BY score DESC LIMIT 10",
            1,
            question);
  }

  @Override
  public long indexBytes() throws IOException {
    try {
      run("CHECKPOINT");
    } catch (SQLException e) {
      throw new IOException(e);
    }
    long bytes = 0;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".vix")).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
