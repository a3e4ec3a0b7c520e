package io.phenixdb.benchmarks.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The ways to find the turns that answer a question, each one statement for the first twenty. */
enum EvidenceSearch {
  WORDS(
      "words",
      """
      SELECT turn FROM said WHERE conversation = ?
      ORDER BY MATCH (text) AGAINST (?) DESC LIMIT 20\
      """),

  WORDS_AND_MEANING(
      "words and meaning",
      """
      SELECT turn FROM said WHERE conversation = ?
      ORDER BY HYBRID_RANK(MATCH (text) AGAINST (?), embedding <=> ?, WEIGHTS => ARRAY[0.6, 0.4]) DESC, id
      LIMIT 20\
      """),

  /** A turn of the days that the question names, or of the three after them, counts fourfold. */
  WITH_NEIGHBOURS_AND_DATES(
      "with neighbours and dates",
      """
      WITH hit AS (
        SELECT id, HYBRID_RANK(MATCH (text) AGAINST (?), embedding <=> ?, WEIGHTS => ARRAY[0.6, 0.4])
        FROM said WHERE conversation = ?)
      SELECT turn
      FROM TABLE(CONTEXT('said', (SELECT * FROM hit), ORDER_BY => 'id',
        PARTITION_BY => 'conversation, session', BEFORE => 2, AFTER => 2)) AS near
      JOIN said USING (id)
      ORDER BY near.score * CASE WHEN said.day >= ? AND said.day < ? THEN 4 ELSE 1 END DESC, id
      LIMIT 20\
      """);

  /** People tell of a day on one of the next. */
  private static final int DAYS_AFTER = 3;

  private final String title;
  private final String sql;

  EvidenceSearch(String title, String sql) {
    this.title = title;
    this.sql = sql;
  }

  String title() {
    return title;
  }

  String sql() {
    return sql;
  }

  /** Gives the statement its parameters. */
  void bind(PreparedStatement search, JsonNode question) throws SQLException {
    String text = question.get("question").asText();
    String conversation = question.get("conversation").asText();
    String embedding = question.path("embedding").toString();
    NamedPeriod period = NamedPeriod.in(text);
    Object[] values =
        switch (this) {
          case WORDS -> new Object[] {conversation, text};
          case WORDS_AND_MEANING -> new Object[] {conversation, text, embedding};
          case WITH_NEIGHBOURS_AND_DATES ->
              new Object[] {
                text,
                embedding,
                conversation,
                period == null ? null : period.from(),
                period == null ? null : period.to().plusDays(DAYS_AFTER)
              };
        };
    for (int i = 0; i < values.length; i++) {
      search.setObject(i + 1, values[i]);
    }
  }
}
