package io.phenixdb.documents;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A table of conversations: {@code (conversation VARCHAR, place BIGINT, kind VARCHAR, text VARCHAR,
 * message VARCHAR, said_at TIMESTAMP WITH TIME ZONE, PRIMARY KEY (conversation, place))}. An
 * ordinary table, which a full-text index or a policy of row level security may be put on.
 *
 * <p>Thread-safe.
 */
public final class ConversationTable {
  private static final Set<String> CONFLICTS = Set.of("23505", "40001", "40P01");
  private static final int MAX_ATTEMPTS = 1_000;

  private final Connections connections;
  private final String table;

  /**
   * The conversations in a table, which {@link #create} makes when it is not there.
   *
   * @param table its name, perhaps with a schema: letters, digits, underscores and one dot
   */
  public ConversationTable(Connections connections, String table) {
    this.connections = connections;
    this.table = PlainNames.checked(table);
  }

  /** Creates the table where it is missing. */
  public void create() throws SQLException {
    connections.write(connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE IF NOT EXISTS "
                + table
                + " (conversation VARCHAR, place BIGINT, kind VARCHAR NOT NULL, text VARCHAR,"
                + " message VARCHAR NOT NULL,"
                + " said_at TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL,"
                + " PRIMARY KEY (conversation, place))");
      }
    });
  }

  /** All conversations that have messages, by name. */
  public List<String> conversations() throws SQLException {
    return connections.read(connection -> {
      try (PreparedStatement query =
              connection.prepareStatement(
                  "SELECT DISTINCT conversation FROM " + table + " ORDER BY conversation");
          ResultSet rows = query.executeQuery()) {
        List<String> names = new ArrayList<>();
        while (rows.next()) {
          names.add(rows.getString(1));
        }
        return names;
      }
    });
  }

  private record Placed(long place, StoredMessage message) {}

  /** The messages of a conversation in their order; none when it is not known. */
  public List<StoredMessage> messages(String conversation) throws SQLException {
    return connections.read(connection -> placed(connection, conversation)).stream()
        .map(Placed::message)
        .toList();
  }

  private List<Placed> placed(Connection connection, String conversation) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT place, kind, text, message FROM "
                + table
                + " WHERE conversation = ? ORDER BY place")) {
      query.setString(1, conversation);
      List<Placed> messages = new ArrayList<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          messages.add(
              new Placed(
                  rows.getLong(1),
                  new StoredMessage(rows.getString(2), rows.getString(3), rows.getString(4))));
        }
      }
      return messages;
    }
  }

  /**
   * Makes a conversation consist of some messages. Those that it has already stay as they are, with
   * the time when they were said; frameworks hand over all that they remember each time.
   */
  public void replace(String conversation, List<StoredMessage> messages) throws SQLException {
    connections.write(connection -> {
      if (!connection.getAutoCommit()) {
        replace(connection, conversation, messages);
        return;
      }
      connection.setAutoCommit(false);
      try {
        replaceAndCommit(connection, conversation, messages);
      } finally {
        connection.setAutoCommit(true);
      }
    });
  }

  /** Of two concurrent changes one wins, and the other then replaces what that one wrote. */
  private void replaceAndCommit(
      Connection connection, String conversation, List<StoredMessage> messages)
      throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        SourceConnections.commit(connection, own -> replace(own, conversation, messages));
        return;
      } catch (SQLException e) {
        if (attempt == MAX_ATTEMPTS || !CONFLICTS.contains(String.valueOf(e.getSQLState()))) {
          throw e;
        }
      }
    }
  }

  private void replace(Connection connection, String conversation, List<StoredMessage> messages)
      throws SQLException {
    List<Placed> known = placed(connection, conversation);
    List<Long> gone = new ArrayList<>();
    int next = 0; // the first message that is not there yet
    for (Placed old : known) {
      if (next < messages.size() && old.message().equals(messages.get(next))) {
        next++;
      } else {
        gone.add(old.place());
      }
    }
    delete(connection, conversation, gone);
    long last = known.isEmpty() ? 0 : known.get(known.size() - 1).place();
    insert(connection, conversation, last, messages.subList(next, messages.size()));
  }

  private void delete(Connection connection, String conversation, List<Long> places)
      throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM " + table + " WHERE conversation = ? AND place = ?")) {
      for (long place : places) {
        delete.setString(1, conversation);
        delete.setLong(2, place);
        delete.addBatch();
      }
      if (!places.isEmpty()) {
        delete.executeBatch();
      }
    }
  }

  private void insert(
      Connection connection, String conversation, long last, List<StoredMessage> messages)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO "
                + table
                + " (conversation, place, kind, text, message) VALUES (?, ?, ?, ?, ?)")) {
      long place = last;
      for (StoredMessage message : messages) {
        insert.setString(1, conversation);
        insert.setLong(2, ++place);
        insert.setString(3, message.kind());
        insert.setString(4, message.text());
        insert.setString(5, message.json());
        insert.addBatch();
      }
      if (!messages.isEmpty()) {
        insert.executeBatch();
      }
    }
  }

  /** Forgets a conversation. */
  public void remove(String conversation) throws SQLException {
    connections.write(connection -> {
      try (PreparedStatement delete =
          connection.prepareStatement("DELETE FROM " + table + " WHERE conversation = ?")) {
        delete.setString(1, conversation);
        delete.executeUpdate();
      }
    });
  }
}
