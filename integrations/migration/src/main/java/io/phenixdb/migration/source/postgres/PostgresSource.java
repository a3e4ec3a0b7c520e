package io.phenixdb.migration.source.postgres;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import io.phenixdb.migration.source.ServerAddress;
import io.phenixdb.migration.source.Snapshot;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.Standby;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.postgresql.PGConnection;
import org.postgresql.replication.ReplicationSlotInfo;

/** A PostgreSQL database, version 12 or later. */
public final class PostgresSource implements Source {
  private static final String CONNECT_SECONDS = "10";

  /** A lock request that waits makes the application's statements wait behind it. */
  private static final String LOCK_TIMEOUT = "SET lock_timeout = '15s'";

  /** The settings that decide the text of values, and those that would end a long copy. */
  private static final String SETTINGS =
      """
      SET timezone = 'UTC'; SET intervalstyle = 'postgres'; SET extra_float_digits = 3;
      SET bytea_output = 'hex'; SET lc_monetary = 'C'; SET standard_conforming_strings = on;
      SET row_security = off; SET statement_timeout = 0; SET lock_timeout = 0;
      SET idle_in_transaction_session_timeout = 0\
      """;

  private final ServerAddress address;
  private final Duration timeout;

  /** A source that gives up when the server is silent for longer than the timeout. */
  public PostgresSource(ServerAddress address, Duration timeout) {
    this.address = address;
    this.timeout = timeout;
  }

  SqlConnection connect() throws SQLException {
    return connect(Map.of());
  }

  /** A connection for statements that lock the application's tables. */
  SqlConnection connectForLocks() throws SQLException {
    SqlConnection connection = connect();
    connection.execute(LOCK_TIMEOUT);
    return connection;
  }

  SqlConnection connectForReplication() throws SQLException {
    return connect(
        Map.of(
            "replication",
            "database",
            "preferQueryMode",
            "simple",
            "assumeMinServerVersion",
            "12"));
  }

  private SqlConnection connect(Map<String, String> more) throws SQLException {
    Properties properties =
        address.properties(
            Map.of(
                "ApplicationName", "phenix migrate",
                "connectTimeout", CONNECT_SECONDS,
                "socketTimeout", Long.toString(timeout.toSeconds()),
                "tcpKeepAlive", "true",
                "binaryTransfer", "false"));
    properties.putAll(more);
    String url =
        "jdbc:postgresql://%s/%s"
            .formatted(
                address.hosts(), URLEncoder.encode(address.database(), StandardCharsets.UTF_8));
    try {
      return new SqlConnection(DriverManager.getConnection(url, properties), SETTINGS);
    } catch (SQLException e) {
      throw new MigrationException(
          "cannot connect to the source " + address + ": " + MigrationException.reason(e), e);
    }
  }

  @Override
  public String identity() {
    return "PostgreSQL database " + address.database();
  }

  @Override
  public Schema schema() throws SQLException {
    try (SqlConnection connection = connect()) {
      connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      return new PostgresCatalog(connection).read();
    }
  }

  @Override
  public Snapshot snapshot(List<Table> tables, int readers, boolean positioned)
      throws SQLException {
    try (SqlConnection exporter = positioned ? connectForReplication() : connect()) {
      if (!positioned) {
        exporter.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
        String name = exporter.row("SELECT pg_export_snapshot()").text(0);
        return new Snapshot(importSnapshot(name, tables, readers), Snapshot.NO_POSITION);
      }
      // Only the creation of a slot gives a snapshot together with its exact position.
      String name = "phenix_snapshot_" + Long.toHexString(ThreadLocalRandom.current().nextLong());
      ReplicationSlotInfo slot =
          exporter
              .jdbc()
              .unwrap(PGConnection.class)
              .getReplicationAPI()
              .createReplicationSlot()
              .logical()
              .withSlotName(name)
              .withOutputPlugin("pgoutput")
              .withTemporaryOption()
              .make();
      List<Snapshot.Reader> opened =
          importSnapshot(requireNonNull(slot.getSnapshotName()), tables, readers);
      exporter.execute("DROP_REPLICATION_SLOT " + name);
      return new Snapshot(opened, slot.getConsistentPoint().asLong());
    }
  }

  private List<Snapshot.Reader> importSnapshot(String name, List<Table> tables, int count)
      throws SQLException {
    List<Snapshot.Reader> readers = new ArrayList<>();
    try {
      while (readers.size() < count) {
        SqlConnection connection = connect();
        readers.add(new PostgresReader(connection));
        connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
        connection.execute("SET TRANSACTION SNAPSHOT " + SqlText.literal(name));
        if (!tables.isEmpty()) {
          // TRUNCATE and ALTER TABLE would empty a table even for this snapshot.
          String names = SqlText.join(tables, table -> table.only() + table.source().sql(), ", ");
          connection.execute("LOCK TABLE " + names + " IN ACCESS SHARE MODE");
        }
      }
      return readers;
    } catch (SQLException | RuntimeException e) {
      readers.forEach(Snapshot.Reader::close);
      throw e;
    }
  }

  @Override
  public List<Sequence.State> states(List<Sequence> sequences) throws SQLException {
    List<Sequence.State> states = new ArrayList<>();
    try (SqlConnection connection = connect()) {
      for (Sequence sequence : sequences) {
        Row state = connection.row("SELECT last_value, is_called FROM " + sequence.source().sql());
        states.add(new Sequence.State(state.number(0), state.flag(1)));
      }
    }
    return states;
  }

  @Override
  public Optional<String> followObstacle(List<Table> tables) throws SQLException {
    try (SqlConnection connection = connect()) {
      List<String> obstacles =
          connection.texts(
              """
              SELECT 'wal_level is not logical' WHERE current_setting('wal_level') <> 'logical'
              UNION ALL SELECT 'the server is a standby' WHERE pg_is_in_recovery()
              UNION ALL SELECT 'the user lacks the attribute REPLICATION' FROM pg_roles r
                WHERE rolname = current_user AND NOT rolsuper AND NOT rolreplication
                AND NOT EXISTS (SELECT FROM pg_roles
                  WHERE rolname = 'rds_replication' AND pg_has_role(r.oid, oid, 'USAGE'))
              UNION ALL SELECT 'the user lacks the privilege CREATE on the database'
                WHERE NOT has_database_privilege(current_database(), 'CREATE')
              UNION ALL SELECT 'table ' || oid::regclass || CASE relpersistence
                  WHEN 'u' THEN ' is unlogged' ELSE ' belongs to another user' END
                FROM pg_class WHERE oid = ANY (?::text[]::regclass[])
                AND (relpersistence = 'u' OR NOT pg_has_role(relowner, 'USAGE'))\
              """,
              (Object) relations(tables).toArray(String[]::new));
      return obstacles.isEmpty()
          ? ReplicaIdentity.of(tables, connection).stream()
              .flatMap(identity -> identity.obstacle().stream())
              .findFirst()
          : Optional.of(obstacles.getFirst());
    }
  }

  /** The quoted names of the tables and of their partitions. */
  static List<String> relations(List<Table> tables) {
    List<String> names = new ArrayList<>();
    for (Table table : tables) {
      names.add(table.source().sql());
      table.partitions().forEach(partition -> names.add(partition.name().sql()));
    }
    return names;
  }

  @Override
  public ChangeLog changeLog(String migration, List<Table> tables) {
    return new ReplicationSlot(this, migration, tables);
  }

  @Override
  public Standby standby(String migration, List<Table> tables) {
    return new PostgresStandby(this, migration, tables);
  }
}
