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
      SET bytea_output = 'hex'; SET search_path = pg_catalog; SET standard_conforming_strings = on;
      SET row_security = off; SET statement_timeout = 0; SET lock_timeout = 0;
      SET idle_in_transaction_session_timeout = 0; SET datestyle = 'ISO, YMD'; SET array_nulls = on;
      SET xmloption = content; SET quote_all_identifiers = off; SET default_transaction_read_only = off;
      SET default_transaction_isolation = 'read committed';
      SELECT set_config(name, '0', false) FROM unnest('{transaction_timeout,idle_session_timeout}'::text[]) name
        WHERE current_setting(name, true) IS NOT NULL;
      SELECT set_config('lc_monetary', split_part(setting, '=', 2), false)
        FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) setting
        WHERE setrole = 0 AND datname = current_database() AND setting LIKE 'lc_monetary=%'\
      """;

  /** For sessions that print rows. Values such as a {@code regclass} depend on the path. */
  private static final String ROW_PATH = "SET search_path = pg_catalog, public";

  /** Shorter than the default {@code deadlock_timeout}, so that the application wins a deadlock. */
  private static final String YIELD = "SET lock_timeout = '500ms'";

  private static final String LOCK_NOT_AVAILABLE = "55P03";
  private static final String UNDEFINED_OBJECT = "42704";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  private final ServerAddress address;
  private final Duration timeout;

  /** A source that fails when the server is silent for longer than the timeout. */
  public PostgresSource(ServerAddress address, Duration timeout) {
    this.address = address;
    this.timeout = timeout;
  }

  Duration timeout() {
    return timeout;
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

  /** Runs undo statements, except for those whose trigger or index was dropped meanwhile. */
  void undo(List<String> statements) throws SQLException {
    try (SqlConnection connection = connectForLocks()) {
      connection.execute(ROW_PATH);
      for (String sql : statements) {
        try {
          connection.execute(sql);
        } catch (SQLException e) {
          if (!UNDEFINED_OBJECT.equals(e.getSQLState())) {
            throw e;
          }
        }
      }
    }
  }

  SqlConnection connectForReplication() throws SQLException {
    return new SqlConnection(
        connect(
                Map.of(
                    "replication",
                    "database",
                    "preferQueryMode",
                    "simple",
                    "assumeMinServerVersion",
                    "12"))
            .jdbc(),
        ROW_PATH);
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
    properties.put("reWriteBatchedInserts", "false"); // It hides the update counts.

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
    return retryOnLocks(() -> {
      try (SqlConnection connection = connect()) {
        connection.execute(YIELD);
        connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
        return new PostgresCatalog(connection).read();
      }
    });
  }

  private interface Attempt<T> {
    T run() throws SQLException;
  }

  private <T> T retryOnLocks(Attempt<T> attempt) throws SQLException {
    long start = System.nanoTime();
    while (true) {
      try {
        return attempt.run();
      } catch (SQLException e) {
        if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
          throw e;
        }
        if (System.nanoTime() - start > timeout.toNanos()) {
          throw new SQLException(
              "a table of the source has been locked for longer than --timeout", "08006", e);
        }
      }
    }
  }

  @Override
  public Snapshot snapshot(List<Table> tables, int readers, boolean positioned)
      throws SQLException {
    return retryOnLocks(() -> openSnapshot(tables, readers, positioned));
  }

  private Snapshot openSnapshot(List<Table> tables, int readers, boolean positioned)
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
          connection.execute(
              YIELD + "; LOCK TABLE " + names + " IN ACCESS SHARE MODE; SET lock_timeout = 0");
          requireSameFiles(connection, tables);
        }
        connection.execute(ROW_PATH);
      }
      return readers;
    } catch (SQLException | RuntimeException e) {
      readers.forEach(Snapshot.Reader::close);
      throw e;
    }
  }

  /** Fails if such a statement came between the snapshot and the lock. */
  private static void requireSameFiles(SqlConnection connection, List<Table> tables)
      throws SQLException {
    String sql =
        "SELECT FROM pg_class WHERE oid = ANY (?::text[]::regclass[]) AND relfilenode <> pg_relation_filenode(oid)";
    if (!connection.rows(sql, names(tables)).isEmpty()) {
      throw new SQLException("a table was rewritten while the snapshot opened", LOCK_NOT_AVAILABLE);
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
              UNION ALL SELECT 'max_replication_slots leaves fewer than two free slots'
                WHERE current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots) < 2
              UNION ALL SELECT 'max_wal_senders leaves fewer than two free senders'
                WHERE current_setting('max_wal_senders')::int - (SELECT count(*) FROM pg_stat_replication) < 2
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
              names(tables));
      return obstacles.isEmpty()
          ? ReplicaIdentity.of(tables, connection).stream()
              .flatMap(identity -> identity.obstacle().stream())
              .findFirst()
          : Optional.of(obstacles.getFirst());
    }
  }

  @Override
  public Optional<String> cutoverObstacle(List<Table> tables) throws SQLException {
    try (SqlConnection connection = connect()) {
      connection.execute("SET session_replication_role = replica");
      return connection
          .texts(
              PostgresCatalog.RELATIONS
                  + """
                  SELECT 'the user lacks the privilege ' || needed || ' on ' || shown FROM rel, unnest('{INSERT,DELETE,TRIGGER}'::text[]) needed
                  WHERE oid = ANY (?::text[]::regclass[]) AND NOT has_table_privilege(oid, needed)
                  """,
              names(tables))
          .stream()
          .findFirst();
    } catch (SQLException e) {
      if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
        throw e;
      }
      return Optional.of("the user may not set session_replication_role");
    }
  }

  @Override
  public List<String> effects(List<Table> tables) throws SQLException {
    List<String> effects = new ArrayList<>();
    effects.add(
        "copy creates a replication slot, which keeps the write-ahead log until follow has read it");
    effects.add(
        "copy creates a publication: a table whose primary key is then dropped refuses UPDATE and DELETE until the step recopy");
    try (SqlConnection connection = connect()) {
      ReplicaIdentity.of(tables, connection).stream()
          .filter(ReplicaIdentity::mustChange)
          .forEach(identity -> effects.add("copy runs " + identity.changeStatement()));
      effects.add("cutover creates a schema, and on each table a trigger that refuses writes");
      PostgresStandby.suspensions(tables, connection)
          .forEach(row -> effects.add("cutover runs " + row.text(0)));
    }
    return effects;
  }

  /** The {@link #relations} as the parameter of a query. */
  static Object names(List<Table> tables) {
    return relations(tables).toArray(String[]::new);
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
