package io.phenixdb.benchmarks.recall;

import io.phenixdb.benchmarks.recall.JudgedNotes.Note;
import io.phenixdb.benchmarks.recall.JudgedNotes.Question;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A connection to a new database, with its prepared statements. Confined to one thread. */
final class MemoryClient implements AutoCloseable {
  /** The ways to find ten notes of the memory {@code note}. */
  enum Search {
    HYBRID_RANK(
        """
        SELECT id, HYBRID_RANK(MATCH (subject, speaker, body) AGAINST (?), embedding <=> ?)
        FROM note WHERE noted_by = ? ORDER BY 2 DESC LIMIT 10\
        """),
    RECALL("SELECT id FROM note_recall(?, ?, ?)");

    private final String sql;

    Search(String sql) {
      this.sql = sql;
    }
  }

  private final Connection connection;
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  MemoryClient(String database) throws SQLException {
    connection = DriverManager.getConnection("jdbc:phenix:" + database);
    run("SET TIME ZONE 'UTC'");
  }

  /** Runs a statement, and returns the numbers in its first column. */
  List<Long> run(String sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    List<Long> numbers = new ArrayList<>();
    if (statement.execute()) {
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          numbers.add(rows.getLong(1));
        }
      }
    }
    return numbers;
  }

  void remember(Note note) throws SQLException {
    run(
        "SELECT note_remember(?, ?, ?, ?, ?, ?, ?)",
        note.body(),
        note.embedding(),
        note.owner(),
        note.subject(),
        note.speaker(),
        note.thread(),
        note.time());
  }

  List<Long> search(Search search, Question question) throws SQLException {
    return run(search.sql, question.text(), question.embedding(), question.owner());
  }

  void reinforce(long note, Question question) throws SQLException {
    run("CALL reinforce_answer('note', ?, ?, ?)", note, question.text(), question.embedding());
  }

  Connection connection() {
    return connection;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
