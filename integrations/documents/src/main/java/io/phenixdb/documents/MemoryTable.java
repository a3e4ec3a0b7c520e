package io.phenixdb.documents;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The notes of one user in a memory that {@code CALL create_memory} defines. The ranking and all
 * rules are in the functions of that memory. Thread-safe.
 *
 * <p>The metadata of a note are {@code subject}, {@code speaker}, {@code thread} and {@code time},
 * which is an instant in ISO 8601.
 */
public final class MemoryTable {
  /** A note that was recalled. Its metadata also have its {@code id}. */
  public record Recalled(long id, String text, Map<String, Object> metadata, double score) {}

  private final Connections connections;
  private final String table;
  private final String user;

  /**
   * The notes of a user.
   *
   * @param table the memory's name, perhaps with a schema
   */
  public MemoryTable(Connections connections, String table, String user) {
    this.connections = connections;
    this.table = PlainNames.checked(table);
    this.user = Objects.requireNonNull(user);
  }

  /** The notes of another user in the same memory. */
  public MemoryTable of(String other) {
    return new MemoryTable(connections, table, other);
  }

  /** Creates the memory if it is missing. */
  public void create(int dimension) throws SQLException {
    connections.write(connection -> {
      if (value(connection, "SELECT to_regproc(?)", table + "_recall") == null) {
        value(connection, "CALL create_memory('" + table + "', ?)", dimension);
      }
    });
  }

  /** Stores a note, and returns its id. */
  public long remember(String text, float[] embedding, Map<String, Object> metadata)
      throws SQLException {
    String time = Objects.toString(metadata.get("time"), null);
    return (Long)
        Objects.requireNonNull(
            change(
                "_remember(?, ?, ?, ?, ?, ?, ?)",
                text,
                embedding,
                user,
                Objects.toString(metadata.get("subject"), null),
                Objects.toString(metadata.get("speaker"), null),
                Objects.toString(metadata.get("thread"), null),
                time == null ? null : OffsetDateTime.parse(time)));
  }

  /** The text from which a note's vector is computed: it begins with its subject or speaker. */
  public static String embeddedText(String text, Map<String, Object> metadata) {
    return named(metadata.getOrDefault("subject", metadata.get("speaker")), text);
  }

  private static String named(@Nullable Object name, String text) {
    return name == null ? text : name + ": " + text;
  }

  /**
   * The notes that fit a question best, the best first.
   *
   * @param asOf a time at which they were valid, or null for the current notes
   */
  public List<Recalled> recall(
      String question, float[] embedding, int count, @Nullable Instant asOf) throws SQLException {
    String sql = "SELECT * FROM " + table + "_recall(?, ?, ?, ?, CAST(? AS timestamptz))";
    String time = asOf == null ? "infinity" : asOf.atOffset(ZoneOffset.UTC).toString();
    return connections.read(connection -> {
      try (PreparedStatement recall = connection.prepareStatement(sql)) {
        bind(recall, question, embedding, user, count, time);
        List<Recalled> notes = new ArrayList<>();
        try (ResultSet rows = recall.executeQuery()) {
          while (rows.next()) {
            notes.add(recalled(rows));
          }
        }
        return notes;
      }
    });
  }

  private static Recalled recalled(ResultSet row) throws SQLException {
    Map<String, Object> metadata = new LinkedHashMap<>();
    metadata.put("id", row.getLong("id"));
    metadata.put("time", row.getObject("noted_at", OffsetDateTime.class).toInstant().toString());
    for (String column : List.of("subject", "speaker", "thread")) {
      String value = row.getString(column);
      if (value != null) {
        metadata.put(column, value);
      }
    }
    return new Recalled(row.getLong("id"), row.getString("body"), metadata, row.getDouble("score"));
  }

  /** States feedback on a note, or on it as an answer; tells whether the user has that note. */
  public boolean reinforce(
      long id, double amount, @Nullable String question, float @Nullable [] embedding)
      throws SQLException {
    return Boolean.TRUE.equals(
        change("_reinforce(?, ?, ?, ?, ?)", id, amount, question, embedding, user));
  }

  /**
   * Replaces a current note; returns the id of the new one, or null if the user has none such.
   *
   * @param model computes the vector of the text, with the subject or speaker that it inherits
   */
  public @Nullable Long supersede(long id, String text, Function<String, float[]> model)
      throws SQLException {
    String sql = "SELECT COALESCE(subject, speaker) FROM %s WHERE id = ? AND noted_by = ?";
    Object name =
        connections
            .read(connection ->
                Optional.ofNullable(value(connection, sql.formatted(table), id, user)))
            .orElse(null);
    return (Long) change("_supersede(?, ?, ?, ?)", id, text, model.apply(named(name, text)), user);
  }

  /**
   * Deletes the user's notes with their feedback and history, and erases them from the files.
   *
   * @return the number of notes
   * @throws SQLException 25001 inside the caller's transaction, where nothing can be erased
   */
  public long forget() throws SQLException {
    long deleted = (Long) Objects.requireNonNull(change("_forget(?)", user));
    connections.read(connection -> {
      boolean autoCommit = connection.getAutoCommit();
      if (!autoCommit && SourceConnections.hasChangedRows(connection)) {
        throw new SQLException("a user cannot be forgotten inside a transaction", "25001");
      }
      connection.setAutoCommit(true);
      try {
        value(connection, "VACUUM FULL %s, %1$s_feedback".formatted(table));
      } finally {
        connection.setAutoCommit(autoCommit);
      }
      return deleted;
    });
    return deleted;
  }

  private @Nullable Object change(String call, @Nullable Object... values) throws SQLException {
    AtomicReference<@Nullable Object> result = new AtomicReference<>();
    connections.write(
        connection -> result.set(value(connection, "SELECT " + table + call, values)));
    return result.get();
  }

  private static @Nullable Object value(
      Connection connection, String sql, @Nullable Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      if (!statement.execute()) {
        return null;
      }
      try (ResultSet row = statement.getResultSet()) {
        return row.next() ? row.getObject(1) : null;
      }
    }
  }

  private static void bind(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }
}
