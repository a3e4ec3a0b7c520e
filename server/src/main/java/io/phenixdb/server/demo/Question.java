package io.phenixdb.server.demo;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A question in words, answered where {@code EMBED} is there. The names of their topics are the
 * only texts that the papers have: the question finds the topic that it means, and this the papers
 * that are most typical of it.
 *
 * @param text as it was typed
 */
record Question(String text) {
  /** The one that is asked unless another is given. */
  static final Question USUAL = new Question("How can a robot learn from rewards?");

  private static final String SQL =
      """
      WITH meant AS (SELECT topic, AVG(embedding) AS middle FROM paper GROUP BY topic
                     ORDER BY EMBED(REPLACE(topic, '_', ' ')) <=> EMBED(?) LIMIT 1)
      SELECT id, topic FROM paper WHERE topic = (SELECT topic FROM meant)
      ORDER BY embedding <=> (SELECT middle FROM meant) LIMIT 5\
      """;

  /** Prints the answer, or why there is none. */
  void ask(Connection connection, TourChecks checks, PrintStream out) throws SQLException {
    out.println();
    out.println("== A question in words: " + text);
    try (PreparedStatement query = connection.prepareStatement(SQL)) {
      out.println(
          "   Papers have no texts here but the names of their topics: it finds one of these.");
      out.println();
      SQL.lines().forEach(line -> out.println("   " + line));
      query.setString(1, text);
      try (ResultSet rows = query.executeQuery()) {
        ResultTable table = ResultTable.of(rows);
        table.lines(5).forEach(line -> out.println("   " + line));
        if (equals(USUAL)) {
          checks.expect(
              table.column("topic").contains("Reinforcement_Learning"),
              "learning from rewards was taken for " + table.column("topic"));
        }
      }
    } catch (SQLException e) {
      switch (String.valueOf(e.getSQLState())) {
        case "0A000" -> out.println("   It needs a model: ./phenix build embeddings adds one.");
        case "58030" -> out.println("   The model is away: " + e.getMessage());
        default -> throw e;
      }
    }
  }
}
