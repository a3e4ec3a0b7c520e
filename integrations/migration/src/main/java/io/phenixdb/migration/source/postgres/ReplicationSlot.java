package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;

/**
 * The change log of PostgreSQL: a logical replication slot and a publication, both with the name of
 * the migration. A position is a log sequence number.
 */
final class ReplicationSlot implements ChangeLog {
  private static final String IN_USE = "55006";
  private static final int RELEASE_POLLS = 200;
  private static final Duration RELEASE_POLL = Duration.ofMillis(50);

  private final PostgresSource source;
  private final String name;
  private final List<Table> tables;

  ReplicationSlot(PostgresSource source, String name, List<Table> tables) {
    this.source = source;
    this.name = name;
    this.tables = tables;
  }

  @Override
  public List<String> undoStatements() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      return ReplicaIdentity.of(tables, connection).stream()
          .filter(ReplicaIdentity::mustChange)
          .map(ReplicaIdentity::undoStatement)
          .toList();
    }
  }

  /** Sets the replica identities, and returns the relations as a publication lists them. */
  private String identify(SqlConnection connection) throws SQLException {
    List<ReplicaIdentity> identities = ReplicaIdentity.of(tables, connection);
    // This comes first: PostgreSQL refuses updates of a published table without an identity.
    for (ReplicaIdentity identity : identities) {
      if (identity.obstacle().orElse(null) instanceof String obstacle) {
        throw new MigrationException(obstacle + ". " + MigrationException.START_AGAIN);
      }
      if (identity.mustChange()) {
        connection.execute(identity.changeStatement());
      }
    }
    return SqlText.join(identities, identity -> "ONLY " + identity.relation(), ", ");
  }

  @Override
  public void cover() throws SQLException {
    try (SqlConnection connection = source.connectForLocks()) {
      connection.execute("ALTER PUBLICATION " + name + " SET TABLE " + identify(connection));
    }
  }

  @Override
  public List<Table> uncovered() throws SQLException {
    return uncovered(published());
  }

  private List<Table> uncovered(Map<Integer, TableName> published) {
    Set<TableName> names = Set.copyOf(published.values());
    return tables.stream().filter(table -> !names.containsAll(table.leaves())).toList();
  }

  /** The relations of which the publication has all changes, by their OIDs. */
  private Map<Integer, TableName> published() throws SQLException {
    String sql =
        """
        SELECT c.oid, nspname, relname FROM pg_publication p JOIN pg_publication_rel r ON prpubid = p.oid
        JOIN pg_class c ON c.oid = prrelid JOIN pg_namespace n ON n.oid = relnamespace
        WHERE pubname = ? AND pubinsert AND pubupdate AND pubdelete AND pubtruncate
          AND to_jsonb(r) ->> 'prqual' IS NULL AND to_jsonb(r) ->> 'prattrs' IS NULL
        """;
    try (SqlConnection connection = source.connect()) {
      return connection.rows(sql, name).stream()
          .collect(
              Collectors.toMap(
                  row -> (int) row.number(0), row -> new TableName(row.text(1), row.text(2))));
    }
  }

  private void publish(SqlConnection connection) throws SQLException {
    connection.execute("DROP PUBLICATION IF EXISTS " + name);
    String published = identify(connection);
    boolean generated = connection.jdbc().getMetaData().getDatabaseMajorVersion() >= 18;
    connection.execute(
        "CREATE PUBLICATION "
            + name
            + (published.isEmpty() ? "" : " FOR TABLE " + published)
            + (generated ? " WITH (publish_generated_columns = stored)" : ""));
  }

  @Override
  public long start() throws SQLException {
    stop();
    try (SqlConnection connection = source.connectForLocks()) {
      publish(connection);
      connection.execute("SET lock_timeout = 0");
      String create = "SELECT lsn - '0/0' FROM pg_create_logical_replication_slot(?, 'pgoutput')";
      return connection.row(create, name).number(0);
    }
  }

  @Override
  public long end() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      // The commit flushes the log beyond the message, so that the slot reaches its position.
      connection.execute("SET synchronous_commit = local");
      return connection.row("SELECT pg_logical_emit_message(true, ?, '') - '0/0'", name).number(0);
    }
  }

  @Override
  public Reader read(long position) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      release(connection);
      String sql =
          "SELECT FROM pg_replication_slots WHERE slot_name = ? AND restart_lsn IS NOT NULL"
              + " AND confirmed_flush_lsn - '0/0' <= ?";
      if (connection.rows(sql, name, position).isEmpty()) {
        throw new MigrationException(
            "the replication slot %s was dropped, invalidated or advanced on the source, so changes may be missing. %s"
                .formatted(name, MigrationException.START_AGAIN));
      }
    }
    Map<Integer, TableName> published = published();
    ChangeLog.requireCovered(uncovered(published));
    SqlConnection connection = source.connectForReplication();
    try {
      return new PgOutputReader(
          connection,
          connection
              .jdbc()
              .unwrap(PGConnection.class)
              .getReplicationAPI()
              .replicationStream()
              .logical()
              .withSlotName(name)
              .withStartPosition(LogSequenceNumber.valueOf(position))
              .withSlotOption("proto_version", 1)
              .withSlotOption("publication_names", name)
              .withAutomaticFlush(false)
              .start(),
          new PgOutputReader.Publication(tables, published),
          new StreamWatchdog(source.timeout(), this::end, System::nanoTime));
    } catch (SQLException e) {
      connection.close();
      // The process of an earlier reader may still hold the slot.
      throw IN_USE.equals(e.getSQLState()) ? new SQLException(e.getMessage(), "08004", e) : e;
    }
  }

  /** Ends the server process of an earlier reader, which may not have noticed its client's end. */
  private void release(SqlConnection connection) throws SQLException {
    String sql =
        "SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_name = ? AND active";
    for (int poll = 0; poll < RELEASE_POLLS && !connection.rows(sql, name).isEmpty(); poll++) {
      LockSupport.parkNanos(RELEASE_POLL.toNanos());
    }
  }

  @Override
  public void stop() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      release(connection);
      connection.execute(
          "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = ?",
          name);
    }
  }

  @Override
  public void remove(List<String> undoStatements) throws SQLException {
    stop();
    try (SqlConnection connection = source.connectForLocks()) {
      connection.execute("DROP PUBLICATION IF EXISTS " + name);
    }
    source.undo(undoStatements);
  }
}
