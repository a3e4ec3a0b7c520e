package io.phenixdb.migration.source.mysql;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.ChangeLog;
import io.phenixdb.migration.source.JdbcReader;
import io.phenixdb.migration.source.ServerAddress;
import io.phenixdb.migration.source.Snapshot;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.Standby;
import io.phenixdb.migration.source.TableDefinitions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** A database of MySQL or MariaDB. The user supplies the JDBC driver of either product. */
public final class MySqlSource implements Source {
  private static final String CONNECT_MILLIS = "10000";
  private static final int ACCESS_DENIED = 1227;
  private static final int LOCK_TIMEOUT = 1205;
  private static final int LOCK_ATTEMPTS = 15;

  /** The settings that decide which rows and values a statement sees, or that would end it. */
  private static final String SETTINGS =
      """
      SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES',
        sql_select_limit = 18446744073709551615, sql_big_selects = 1, sql_safe_updates = 0, sql_auto_is_null = 0,
        sql_quote_show_create = 1, autocommit = 1, completion_type = 'NO_CHAIN', unique_checks = 1,
        lock_wait_timeout = 15, net_write_timeout = 3600, wait_timeout = 2000000
        /*!50708 , max_execution_time = 0 */ /*!80030 , show_gipk_in_create_table_and_information_schema = 1 */
        /*M!100300 , max_statement_time = 0, idle_transaction_timeout = 0, idle_readonly_transaction_timeout = 0 */
      """;

  /** With these options, the drivers do not report the update count of each row. */
  private static final List<String> BULK_OPTIONS =
      List.of("useBulkStmts", "useBulkStmtsForInserts", "rewriteBatchedStatements");

  private final CharacterSets characterSets = new CharacterSets(this);
  private final ServerAddress address;
  private final Duration timeout;

  /** A source that fails when the server is silent for longer than the timeout. */
  public MySqlSource(ServerAddress address, Duration timeout) {
    this.address = address;
    this.timeout = timeout;
  }

  static String quote(String name) {
    return '`' + name.replace("`", "``") + '`';
  }

  ServerAddress address() {
    return address;
  }

  Duration timeout() {
    return timeout;
  }

  CharacterSets characterSets() {
    return characterSets;
  }

  /** The fetch size with which the connection's driver streams a result. */
  static int streamingFetchSize(SqlConnection connection) throws SQLException {
    return connection.jdbc().getMetaData().getDriverName().startsWith("MySQL")
        ? Integer.MIN_VALUE
        : JdbcReader.FETCH_ROWS;
  }

  SqlConnection connect() throws SQLException {
    Properties properties =
        address.properties(
            Map.of(
                "connectTimeout",
                CONNECT_MILLIS,
                "socketTimeout",
                Long.toString(timeout.toMillis())));
    BULK_OPTIONS.forEach(option -> properties.put(option, "false"));
    try {
      return new SqlConnection(
          MySqlLogin.of(address).open(properties), SETTINGS, "USE " + quote(address.database()));
    } catch (SQLException e) {
      throw new MigrationException(
          "cannot connect to the source " + address + ": " + MigrationException.reason(e), e);
    }
  }

  @Override
  public String identity() throws SQLException {
    try (SqlConnection connection = connect()) {
      return "MySQL database %s on server %s"
          .formatted(address.database(), connection.row("SELECT @@server_id").text(0));
    }
  }

  @Override
  public Schema schema() throws SQLException {
    try (SqlConnection connection = connect()) {
      return new MySqlCatalog(connection).read();
    }
  }

  /** Writers wait while the readers begin their transactions, so that all see the same state. */
  @Override
  public Snapshot snapshot(List<Table> tables, int count, boolean positioned) throws SQLException {
    List<Table> toLock = positioned ? withoutSnapshots(tables) : List.of();
    for (int attempt = 1; ; attempt++) {
      try {
        return openSnapshot(tables, count, positioned, toLock);
      } catch (SQLException e) {
        if (e.getErrorCode() != LOCK_TIMEOUT || attempt == LOCK_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  @Override
  public List<Table> withoutSnapshots(List<Table> tables) throws SQLException {
    try (SqlConnection connection = connect()) {
      List<String> names =
          connection.texts(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND engine <> 'InnoDB'");
      return names.isEmpty() || !new MySqlRequirements(connection).locksTables()
          ? List.of()
          : tables.stream().filter(table -> names.contains(table.source().name())).toList();
    }
  }

  private static String lockStatement(List<Table> tables) {
    return "LOCK TABLES "
        + SqlText.join(tables, table -> quote(table.source().name()) + " READ", ", ");
  }

  private Snapshot openSnapshot(
      List<Table> tables, int count, boolean positioned, List<Table> toLock) throws SQLException {
    List<SqlConnection> connections = new ArrayList<>();
    try (SqlConnection lock = connect()) {
      while (connections.size() < count) {
        connections.add(connect());
      }
      if (count > 1 || positioned) {
        blockWriters(lock, tables);
      }
      for (SqlConnection connection : connections) {
        connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        connection.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
      }
      long position = positioned ? BinaryLog.end(lock) : Snapshot.NO_POSITION;
      // A transaction may hold one of the tables, and wait for the first lock to commit.
      Snapshot.Locked locked =
          toLock.isEmpty()
              ? null
              : new Snapshot.Locked(
                  new Reader(
                      new SqlConnection(
                          connect().jdbc(), "SET lock_wait_timeout = 1", lockStatement(toLock))),
                  toLock);
      return new Snapshot(
          connections.stream().<Snapshot.Reader>map(Reader::new).toList(), position, locked);
    } catch (SQLException | RuntimeException e) {
      connections.forEach(SqlConnection::close);
      throw e;
    }
  }

  private static void blockWriters(SqlConnection lock, List<Table> tables) throws SQLException {
    try {
      lock.execute("FLUSH LOCAL TABLES WITH READ LOCK");
    } catch (SQLException e) {
      if (e.getErrorCode() != ACCESS_DENIED) {
        throw new MigrationException(
            "cannot lock the source for a snapshot: " + MigrationException.reason(e), e);
      }
      try {
        lock.execute(lockStatement(tables));
      } catch (SQLException second) {
        throw new MigrationException(
            "cannot lock the source for a snapshot: %s. With --jobs 1 --no-follow, no lock is needed."
                .formatted(MigrationException.reason(second)),
            second);
      }
    }
  }

  @Override
  public List<Sequence.State> states(List<Sequence> sequences) throws SQLException {
    try (SqlConnection connection = connect()) {
      if (!connection.rows("SHOW VARIABLES LIKE 'information_schema_stats_expiry'").isEmpty()) {
        connection.execute("SET information_schema_stats_expiry = 0"); // MySQL caches the counters
      }
      Map<String, List<Row>> counters =
          TableDefinitions.grouped(
              connection.rows(
                  "SELECT table_name, COALESCE(auto_increment, 1) FROM information_schema.tables WHERE table_schema = DATABASE()"));
      return sequences.stream()
          .map(sequence -> requireNonNull(counters.get(sequence.source().name())).getFirst())
          .map(counter -> new Sequence.State(counter.number(0), false))
          .toList();
    }
  }

  @Override
  public Optional<String> followObstacle(List<Table> tables) throws SQLException {
    try (SqlConnection connection = connect()) {
      return new MySqlRequirements(connection).followObstacle();
    }
  }

  @Override
  public Optional<String> cutoverObstacle(List<Table> tables) throws SQLException {
    try (SqlConnection connection = connect()) {
      return new MySqlRequirements(connection)
          .cutoverObstacle(MySqlStandby.definers(connection, tables));
    }
  }

  @Override
  public List<String> effects(List<Table> tables) throws SQLException {
    List<String> effects =
        new ArrayList<>(
            List.of(
                "copy, verify, cutover and rollback make writers wait while a snapshot opens",
                "cutover creates a table, and on each table three triggers that refuse writes"));
    try (SqlConnection connection = connect()) {
      MySqlStandby.applicationTriggers(connection, tables)
          .forEach(trigger ->
              effects.add(
                  "cutover drops trigger " + trigger.text(0) + " until rollback or finish"));
    }
    return effects;
  }

  @Override
  public ChangeLog changeLog(String migration, List<Table> tables) {
    return new BinaryLog(this, tables);
  }

  @Override
  public Standby standby(String migration, List<Table> tables) {
    return new MySqlStandby(this, migration, tables);
  }

  private final class Reader extends JdbcReader {
    Reader(SqlConnection connection) {
      super(connection);
    }

    @Override
    protected String quote(String name) {
      return MySqlSource.quote(name);
    }

    @Override
    protected String from(Table table) {
      return quote(table.source().name());
    }

    @Override
    protected String select(Column column) {
      return new MySqlType(column.sourceType()).select(quote(column.sourceName()));
    }

    @Override
    protected ValueReader reader(Column column) {
      MySqlType type = new MySqlType(column.sourceType());
      return (result, index) -> {
        byte[] bytes = result.getBytes(index);
        return bytes == null ? null : type.fromQuery(bytes, characterSets);
      };
    }

    @Override
    protected int fetchSize() throws SQLException {
      return streamingFetchSize(connection);
    }

    @Override
    public Audit audit() {
      return new MySqlAudit(connection);
    }

    @Override
    public long estimateRows(Table table) throws SQLException {
      String sql =
          "SELECT COALESCE(MAX(table_rows), 0) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ?";
      return connection.row(sql, table.source().name()).number(0);
    }

    @Override
    public Row bounds(Table table, Column column) throws SQLException {
      String name = quote(column.sourceName());
      return connection.row(
          "SELECT CONCAT(MIN(%s) + 0), CONCAT(MAX(%s) + 0) FROM %s"
              .formatted(name, name, from(table)));
    }
  }
}
