package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Standby;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL after the cutover. A trigger on each table is the fence: creating it waits for the
 * open writers, and it also stops sessions that are already connected. Its function and the
 * position are in a schema with the name of the migration.
 */
final class PostgresStandby implements Standby {
  private final PostgresSource source;
  private final String name;
  private final List<Table> tables;

  PostgresStandby(PostgresSource source, String name, List<Table> tables) {
    this.source = source;
    this.name = name;
    this.tables = tables;
  }

  /**
   * For each trigger and rule that fires even in a replica session: the statement that stops that,
   * and the one that undoes it.
   */
  static List<Row> suspensions(List<Table> tables, SqlConnection connection) throws SQLException {
    return connection.rows(
        """
        SELECT format('ALTER TABLE ONLY %s %s %s %I', relation::regclass, CASE mode WHEN 'A' THEN 'ENABLE' ELSE 'DISABLE' END, kind, name),
          format('ALTER TABLE IF EXISTS ONLY %s ENABLE %s %s %I', relation::regclass, CASE mode WHEN 'A' THEN 'ALWAYS' ELSE 'REPLICA' END, kind, name)
        FROM (SELECT tgrelid, 'TRIGGER', tgname, tgenabled FROM pg_trigger
          UNION ALL SELECT ev_class, 'RULE', rulename, ev_enabled FROM pg_rewrite) firing (relation, kind, name, mode)
        WHERE mode IN ('A', 'R') AND name !~ '^phenix_migration_' AND relation = ANY (?::text[]::regclass[]) ORDER BY 1
        """,
        PostgresSource.names(tables));
  }

  @Override
  public List<String> undoStatements() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      return suspensions(tables, connection).stream().map(row -> row.text(1)).toList();
    }
  }

  @Override
  public void suspendTriggers() throws SQLException {
    try (SqlConnection connection = source.connectForLocks()) {
      for (Row suspension : suspensions(tables, connection)) {
        connection.execute(suspension.text(0));
      }
    }
  }

  @Override
  public void fence() throws SQLException {
    try (SqlConnection connection = source.connectForLocks()) {
      connection.execute("CREATE SCHEMA IF NOT EXISTS " + name);
      connection.execute(
          """
          CREATE OR REPLACE FUNCTION %1$s.fence() RETURNS trigger LANGUAGE plpgsql AS $$
          BEGIN
            IF current_setting('phenix.migration', true) IS DISTINCT FROM '%1$s' THEN
              RAISE read_only_sql_transaction USING MESSAGE = 'this database has moved to PhenixDB and is read-only';
            END IF;
            RETURN NULL;
          END $$\
          """
              .formatted(name));
      List<String> fenced = fenced(connection);
      // One table at a time, so that the migration cannot deadlock with the application.
      for (String relation : PostgresSource.relations(tables)) {
        if (!fenced.contains(relation)) {
          connection.execute(
              """
              CREATE TRIGGER %1$s BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %2$s
                FOR EACH STATEMENT EXECUTE FUNCTION %1$s.fence();
              ALTER TABLE %2$s ENABLE ALWAYS TRIGGER %1$s\
              """
                  .formatted(name, relation));
        }
      }
    }
  }

  private List<String> fenced(SqlConnection connection) throws SQLException {
    String sql =
        """
        SELECT nspname, relname FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid
          JOIN pg_namespace n ON n.oid = relnamespace WHERE tgname = ?\
        """;
    return connection.rows(sql, name).stream()
        .map(row -> new TableName(row.text(0), row.text(1)).sql())
        .toList();
  }

  @Override
  public void prepare(long feedPosition) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      connection.execute(
          "DROP TABLE IF EXISTS %1$s.position; CREATE TABLE %1$s.position AS SELECT %2$s::bigint AS commit_id; ALTER TABLE %1$s.position REPLICA IDENTITY FULL"
              .formatted(name, feedPosition));
    }
  }

  @Override
  public Writer writer() throws SQLException {
    String path;
    try (SqlConnection connection = source.connect()) {
      // Checks and index expressions may call functions that rely on the application's path.
      path =
          CatalogSession.printingPath(connection)
              + connection
                  .row(
                      "SELECT ', ' || nullif(reset_val, '') FROM pg_settings WHERE name = 'search_path'")
                  .text(0);
    }
    return new PostgresWriter(
        new SqlConnection(
            source.connect().jdbc(),
            "SET session_replication_role = replica",
            "SET synchronous_commit = on",
            "SELECT set_config('search_path', " + SqlText.literal(path) + ", false)",
            "SET phenix.migration = " + name),
        name + ".position");
  }

  @Override
  public void restart(List<Sequence> sequences, List<Long> nextValues) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (int i = 0; i < sequences.size(); i++) {
        connection.execute(
            "SELECT setval(?::regclass, ?, false)",
            sequences.get(i).source().sql(),
            nextValues.get(i));
      }
    }
  }

  @Override
  public void restore(List<String> undoStatements) throws SQLException {
    source.undo(undoStatements);
  }

  @Override
  public void open() throws SQLException {
    try (SqlConnection connection = source.connectForLocks()) {
      List<String> fenced = fenced(connection);
      if (!fenced.isEmpty()) {
        // This opens all tables at once, even if a long query delays the removal of a trigger.
        connection.execute(
            "CREATE OR REPLACE FUNCTION %s.fence() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'"
                .formatted(name));
      }
      for (String relation : fenced) {
        connection.execute("DROP TRIGGER " + name + " ON " + relation);
      }
      connection.execute("DROP SCHEMA IF EXISTS " + name + " CASCADE");
    }
  }

  private static final class PostgresWriter extends Writer {
    PostgresWriter(SqlConnection connection, String positionTable) {
      super(connection, positionTable);
    }

    @Override
    protected String from(Table table) {
      return table.only() + table.source().sql();
    }

    @Override
    protected String deleteSql(Table table) {
      String from = from(table);
      List<Column> columns =
          Arrays.stream(table.identifying()).mapToObj(table.columns()::get).toList();
      if (table.hasKey()) {
        return "DELETE FROM %s WHERE %s"
            .formatted(
                from, SqlText.join(columns, c -> SqlText.identifier(c.name()) + " = ?", " AND "));
      }
      // Texts are compared because some types have no equality, or one that ignores differences.
      String same =
          SqlText.join(
              columns,
              c ->
                  "%s::text COLLATE \"C\" IS NOT DISTINCT FROM CAST(? AS %s)::text"
                      .formatted(SqlText.identifier(c.name()), c.sourceType()),
              " AND ");
      return "DELETE FROM %1$s WHERE (tableoid, ctid) = (SELECT tableoid, ctid FROM %1$s WHERE %2$s LIMIT 1)"
          .formatted(from, same);
    }

    @Override
    protected String insertSql(Table table) {
      return "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
          .formatted(
              table.source().sql(),
              SqlText.identifiers(table.columnNames()),
              SqlText.markers(table.columns().size()));
    }

    @Override
    protected void bind(
        PreparedStatement statement, int index, Column column, @Nullable String value)
        throws SQLException {
      statement.setObject(index, value, Types.OTHER);
    }
  }
}
