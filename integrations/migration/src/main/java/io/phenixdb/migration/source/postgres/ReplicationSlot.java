package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;

/**
 * The change log of PostgreSQL: a logical replication slot and a publication, both with the name of
 * the migration. A position is a log sequence number.
 */
final class ReplicationSlot implements ChangeLog {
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

  private void publish(SqlConnection connection) throws SQLException {
    connection.execute("DROP PUBLICATION IF EXISTS " + name);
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
    String published = SqlText.join(identities, identity -> "ONLY " + identity.relation(), ", ");
    boolean generated = connection.jdbc().getMetaData().getDatabaseMajorVersion() >= 18;
    connection.execute(
        "CREATE PUBLICATION "
            + name
            + (identities.isEmpty() ? "" : " FOR TABLE " + published)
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
          tables);
    } catch (SQLException e) {
      connection.close();
      throw e;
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
      for (String sql : undoStatements) {
        connection.execute(sql);
      }
    }
  }
}
