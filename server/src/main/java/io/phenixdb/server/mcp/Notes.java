package io.phenixdb.server.mcp;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** An assistant's persistent notes: a table of texts with full-text search. */
final class Notes {
  private static final String TABLE =
      "CREATE TABLE assistant_note ("
          + "id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
          + " body VARCHAR NOT NULL,"
          + " noted_by VARCHAR DEFAULT CURRENT_USER,"
          + " noted_at TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)";

  private final Reading reading;

  private Notes(Reading reading) {
    this.reading = reading;
  }

  /** The notes of a database; makes their table when there is none. */
  static Notes in(Connection connection, Reading reading) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      boolean there;
      try (ResultSet tables =
          connection.getMetaData().getTables(null, null, "assistant\\_note", null)) {
        there = tables.next();
      }
      if (!there) {
        connection.setAutoCommit(false); // There is no table without its index.
        statement.execute(TABLE);
        statement.execute("CREATE FULLTEXT INDEX assistant_note_words ON assistant_note (body)");
        connection.commit();
        connection.setAutoCommit(true);
      }
    }
    return new Notes(reading);
  }

  /** Keeps a text; returns the number of the note. */
  long remember(String text) throws SQLException {
    try (Connection connection = reading.connect();
        PreparedStatement insert =
            connection.prepareStatement(
                "INSERT INTO assistant_note (body) VALUES (?) RETURNING id")) {
      insert.setString(1, text);
      insert.setQueryTimeout(reading.timeoutSeconds());
      try (ResultSet id = insert.executeQuery()) {
        id.next();
        return id.getLong(1);
      }
    }
  }

  /** The notes that fit some words best, or the latest for none, as JSON. */
  String recall(String words) throws SQLException {
    if (words.isBlank()) {
      return reading.answer(
          "SELECT id, body, noted_at FROM assistant_note ORDER BY id DESC LIMIT 20", List.of());
    }
    return reading.answer(
        "SELECT id, body, noted_at FROM assistant_note WHERE MATCH (body) AGAINST (?)"
            + " ORDER BY MATCH (body) AGAINST (?) DESC LIMIT 20",
        List.of(words, words));
  }

  /** Deletes a note; tells whether there was one of this number. */
  boolean forget(long id) throws SQLException {
    try (Connection connection = reading.connect();
        PreparedStatement delete =
            connection.prepareStatement("DELETE FROM assistant_note WHERE id = ?")) {
      delete.setLong(1, id);
      delete.setQueryTimeout(reading.timeoutSeconds());
      return delete.executeUpdate() > 0;
    }
  }
}
