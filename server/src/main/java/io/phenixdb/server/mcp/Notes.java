package io.phenixdb.server.mcp;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An assistant's persistent notes: the memory {@code assistant_note}, whose functions {@code CALL
 * create_memory} defines. A note belongs to the user who stored it. A row policy hides it from the
 * others, and the statements repeat that condition, because policies do not apply to superusers.
 */
final class Notes {
  private static final int RECALLED = 20;
  private static final String ERASE = "VACUUM FULL assistant_note, assistant_note_feedback";

  /** The empty name in a stored note stands for the bootstrap superuser. */
  private static final String OWN = "COALESCE(NULLIF(noted_by, ''), 'phenix') = CURRENT_USER";

  private final Reading reading;

  /** Whether the database has an embedding model whose vectors fit the memory. */
  private final boolean embeds;

  private Notes(Reading reading, boolean embeds) {
    this.reading = reading;
    this.embeds = embeds;
  }

  /**
   * The notes of a database. Creates their memory, around the notes that exist.
   *
   * @throws SQLException 42501 if that is necessary and the user may not
   */
  static Notes in(Connection connection, Reading reading) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      int dimensions = modelDimensions(statement);
      if (holds(statement, "to_regproc('assistant_note_recall') IS NULL")) {
        create(statement, dimensions);
      }
      return new Notes(
          reading,
          holds(
              statement,
              "EXISTS (SELECT FROM pg_catalog.pg_attribute WHERE attrelid = 'assistant_note'::regclass"
                  + " AND attname = 'embedding' AND atttypmod = "
                  + dimensions
                  + ")"));
    }
  }

  private static void create(Statement statement, int dimensions) throws SQLException {
    try {
      statement.execute(
          "CALL create_memory('assistant_note', %sforce_row_security => TRUE)"
              .formatted(dimensions == 0 ? "" : dimensions + ", "));
    } catch (SQLException e) {
      throw "42501".equals(e.getSQLState())
          ? new SQLException(
              "a superuser must run ./phenix mcp --notes once: " + e.getMessage(), "42501", e)
          : e;
    }
  }

  /** The length of the vectors of {@code EMBED}, or 0 without a model. */
  private static int modelDimensions(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT vector_dims(EMBED('note'))")) {
      row.next();
      return row.getInt(1);
    } catch (SQLException e) {
      if ("0A000".equals(e.getSQLState())) {
        return 0;
      }
      throw e;
    }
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

  /** Keeps a text about a subject, which may be empty; returns the number of the note. */
  long remember(String text, String subject) throws SQLException {
    return Long.parseLong(
        Objects.requireNonNull(
            value(
                "SELECT assistant_note_remember(?, CAST(? AS vector), about => NULLIF(?, ''))",
                text,
                meaning(subject, text),
                subject)));
  }

  /** The notes that fit some words best, or the latest for none, as JSON. */
  String recall(String words) throws SQLException {
    if (words.isBlank()) {
      return reading.answer(
          "SELECT id, body, noted_at FROM assistant_note"
              + " WHERE noted_by = CURRENT_USER AND superseded_at IS NULL ORDER BY id DESC LIMIT ?",
          List.of(RECALLED));
    }
    return reading.answer(
        "SELECT id, body, noted_at FROM assistant_note_recall(?, CAST(? AS vector), top => ?)",
        Arrays.asList(words, meaning(words), RECALLED));
  }

  /** States feedback, on the answer to a question unless that is empty; false without the note. */
  boolean reinforce(long id, boolean useful, String question) throws SQLException {
    return value(
            "SELECT NULLIF(assistant_note_reinforce(?, ?, NULLIF(?, ''), CAST(? AS vector)), FALSE)",
            id,
            useful ? 1 : -1,
            question,
            meaning(question))
        != null;
  }

  /** Replaces a note; returns the number of the new one, or null if there is no such note. */
  @Nullable String supersede(long id, String text) throws SQLException {
    String subject =
        value(
            "SELECT COALESCE(subject, speaker) FROM assistant_note WHERE id = ? AND noted_by = CURRENT_USER",
            id);
    return value(
        "SELECT assistant_note_supersede(?, ?, CAST(? AS vector))",
        id,
        text,
        meaning(subject, text));
  }

  /** Deletes a note; tells whether there was one of this number. */
  boolean forget(long id) throws SQLException {
    return value(
            "DELETE FROM assistant_note WHERE id = ? AND noted_by = CURRENT_USER RETURNING id", id)
        != null;
  }

  /** Deletes all notes of the user, erases them if the user may, and says what it has done. */
  String forgetAll() throws SQLException {
    String deleted = "deleted " + value("SELECT assistant_note_forget(CURRENT_USER)") + " notes";
    if (value(
            "SELECT 1 FROM pg_catalog.pg_class"
                + " WHERE oid = 'assistant_note'::regclass AND pg_has_role(relowner, 'USAGE')")
        == null) {
      return deleted + "; they stay in the files until the owner runs " + ERASE;
    }
    try (Connection connection = reading.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(ERASE);
    }
    return deleted + ", and erased them from the files";
  }

  /** The vector of a note, whose text begins with its subject. */
  private @Nullable String meaning(@Nullable String subject, String text) throws SQLException {
    return meaning(subject == null || subject.isEmpty() ? text : subject + ": " + text);
  }

  private @Nullable String meaning(String text) throws SQLException {
    return embeds ? value("SELECT CAST(EMBED(?) AS text)", text) : null;
  }

  /** The first value that a statement returns, or null. */
  private @Nullable String value(String sql, @Nullable Object... values) throws SQLException {
    try (Connection connection = reading.connect();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return reading
          .query(statement, row -> Optional.ofNullable(row.next() ? row.getString(1) : null))
          .orElse(null);
    }
  }
}
