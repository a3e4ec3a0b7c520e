package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** SQLite's FTS5 with its stemmer; it has no stop words, so the queries leave them out. */
final class SqliteTexts implements TextSystem {
  private final Path file;
  private final Connection connection;
  private final TextAnalyzer simple = TextLanguage.SIMPLE.analyzer();
  private final Set<String> stopWords = Set.copyOf(TextLanguage.stopWords());
  private List<String> texts = List.of();

  SqliteTexts(Path folder) throws SQLException {
    this.file = folder.resolve("texts.db");
    this.connection = DriverManager.getConnection("jdbc:sqlite:" + file);
    SqlEngine.execute(
        connection,
        "CREATE VIRTUAL TABLE note USING fts5(text, content='', tokenize='porter unicode61')");
  }

  @Override
  public String name() {
    return "SQLite FTS5";
  }

  @Override
  public void take(List<String> given) {
    texts = given;
  }

  @Override
  public void index() throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO note (rowid, text) VALUES (?, ?)")) {
      for (int i = 0; i < texts.size(); i++) {
        insert.setInt(1, i + 1);
        insert.setString(2, texts.get(i));
        insert.executeUpdate();
      }
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  @Override
  public List<Integer> best(String question) throws SQLException {
    Set<String> words = new LinkedHashSet<>();
    simple.analyze(question, (word, position, start, end) -> words.add(word));
    words.removeAll(stopWords);
    String query = words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(" OR "));
    List<Integer> found = new ArrayList<>();
    if (words.isEmpty()) {
      return found;
    }
    try (PreparedStatement search =
        connection.prepareStatement(
            "SELECT rowid - 1 FROM note WHERE note MATCH ? ORDER BY rank LIMIT 10")) {
      search.setString(1, query);
      try (ResultSet rows = search.executeQuery()) {
        while (rows.next()) {
          found.add(rows.getInt(1));
        }
      }
    }
    return found;
  }

  @Override
  public long indexBytes() throws IOException {
    return Files.size(file);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
