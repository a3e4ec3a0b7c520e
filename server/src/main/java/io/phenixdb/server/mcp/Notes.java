package io.phenixdb.server.mcp;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * An assistant's persistent notes: a table of texts with full-text search. A note belongs to the
 * user who stored it. A row policy hides it from the others, and the statements here repeat that
 * condition, because policies do not apply to superusers.
 */
final class Notes {
  private static final String TABLE =
      "CREATE TABLE assistant_note ("
          + "id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
          + " body VARCHAR NOT NULL,"
          + " noted_by VARCHAR DEFAULT CURRENT_USER,"
          + " noted_at TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)";

  /** The empty name in a stored note stands for the bootstrap superuser. */
  private static final String OWN = "COALESCE(NULLIF(noted_by, ''), 'phenix') = CURRENT_USER";

  private final Reading reading;

  private Notes(Reading reading) {
    this.reading = reading;
  }

  /** The notes of a database. Creates their table, and its policy if the user may. */
  static Notes in(Connection connection, Reading reading) throws SQLException {
    connection.setAutoCommit(false); // There is no table without its index and its policy.
    try (Statement statement = connection.createStatement()) {
      if (holds(statement, "to_regclass('assistant_note') IS NULL")) {
        statement.execute(TABLE);
        statement.execute("CREATE FULLTEXT INDEX assistant_note_words ON assistant_note (body)");
      }
      if (lacksPolicy(statement, "pg_has_role(relowner, 'USAGE')")) {
        statement.execute("DROP POLICY IF EXISTS own_notes ON assistant_note");
        statement.execute("CREATE POLICY own_notes ON assistant_note USING (" + OWN + ")");
        statement.execute("ALTER TABLE assistant_note ENABLE ROW LEVEL SECURITY");
        statement.execute("ALTER TABLE assistant_note FORCE ROW LEVEL SECURITY");
      }
      connection.commit();
    }
    connection.setAutoCommit(true);
    return new Notes(reading);
  }

  /**
   * Refuses free queries while they could read the notes of other users, in a table without a
   * policy.
   *
   * @throws SQLException 42501
   */
  static void requirePrivate(Reading reading) throws SQLException {
    try (Connection connection = reading.connect();
        Statement statement = connection.createStatement()) {
      if (lacksPolicy(
              statement,
              "has_table_privilege(oid, 'SELECT') AND NOT pg_has_role(relowner, 'USAGE')")
          && holds(
              statement, "EXISTS (SELECT FROM assistant_note WHERE (" + OWN + ") IS NOT TRUE)")) {
        throw new SQLException(
            "assistant_note shows the notes of other users; a superuser must run ./phenix mcp --notes once to give it a row policy",
            "42501");
      }
    }
  }

  private static boolean lacksPolicy(Statement statement, String condition) throws SQLException {
    return holds(
        statement,
        "EXISTS (SELECT FROM pg_catalog.pg_class WHERE oid = to_regclass('assistant_note') AND NOT relrowsecurity AND "
            + condition
            + ")");
  }

  private static boolean holds(Statement statement, String condition) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT " + condition)) {
      return row.next() && row.getBoolean(1);
    }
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
          "SELECT id, body, noted_at FROM assistant_note WHERE "
              + OWN
              + " ORDER BY id DESC LIMIT 20",
          List.of());
    }
    return reading.answer(
        "SELECT id, body, noted_at FROM assistant_note WHERE MATCH (body) AGAINST (?) AND "
            + OWN
            + " ORDER BY MATCH (body) AGAINST (?) DESC LIMIT 20",
        List.of(words, words));
  }

  /** Deletes a note; tells whether there was one of this number. */
  boolean forget(long id) throws SQLException {
    try (Connection connection = reading.connect();
        PreparedStatement delete =
            connection.prepareStatement("DELETE FROM assistant_note WHERE id = ? AND " + OWN)) {
      delete.setLong(1, id);
      delete.setQueryTimeout(reading.timeoutSeconds());
      return delete.executeUpdate() > 0;
    }
  }
}
