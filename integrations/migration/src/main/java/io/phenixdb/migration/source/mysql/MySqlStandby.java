package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Standby;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * MySQL or MariaDB after the cutover. Triggers are the fence: unlike {@code read_only}, they apply
 * to administrators, survive a restart and leave other databases alone.
 *
 * <p>A session cannot disable triggers. The application's triggers are therefore dropped while
 * changes are written back, and the undo statements create them again.
 */
final class MySqlStandby implements Standby {
  private static final List<String> EVENTS = List.of("INSERT", "UPDATE", "DELETE");

  private final MySqlSource source;
  private final String name;
  private final List<Table> tables;

  MySqlStandby(MySqlSource source, String name, List<Table> tables) {
    this.source = source;
    this.name = name;
    this.tables = tables;
  }

  /** Each trigger as its name and its table, in the order in which they fire. */
  private static List<Row> triggers(SqlConnection connection) throws SQLException {
    return connection.rows(
        "SELECT trigger_name, event_object_table, definer FROM information_schema.triggers WHERE trigger_schema = DATABASE() ORDER BY action_order");
  }

  static List<String> definers(SqlConnection connection, List<Table> tables) throws SQLException {
    return applicationTriggers(connection, tables).stream()
        .map(row -> row.text(2))
        .distinct()
        .toList();
  }

  static List<Row> applicationTriggers(SqlConnection connection, List<Table> tables)
      throws SQLException {
    Set<String> migrated =
        tables.stream().map(table -> table.source().name()).collect(Collectors.toSet());
    return triggers(connection).stream()
        .filter(trigger ->
            migrated.contains(trigger.text(1)) && !trigger.text(0).startsWith("phenix_migration_"))
        .toList();
  }

  /** Creates a trigger for each definer, so that none is dropped that cannot be restored. */
  private void tryDefiners(SqlConnection connection) throws SQLException {
    createPositionTable(connection);
    for (String definer : definers(connection, tables)) {
      int at = definer.lastIndexOf('@');
      connection.execute("DROP TRIGGER IF EXISTS " + name);
      connection.execute(
          "CREATE DEFINER = %s@%s TRIGGER %3$s BEFORE DELETE ON %3$s FOR EACH ROW BEGIN END"
              .formatted(
                  MySqlSource.quote(definer.substring(0, at)),
                  MySqlSource.quote(definer.substring(at + 1)),
                  name));
    }
  }

  private void createPositionTable(SqlConnection connection) throws SQLException {
    connection.execute(
        "CREATE TABLE IF NOT EXISTS "
            + name
            + " (id INT PRIMARY KEY, commit_id BIGINT) ENGINE = InnoDB");
  }

  @Override
  public List<String> undoStatements() throws SQLException {
    List<String> statements = new ArrayList<>();
    try (SqlConnection connection = source.connect()) {
      for (Row trigger : applicationTriggers(connection, tables)) {
        String quoted = MySqlSource.quote(trigger.text(0));
        Row definition = connection.row("SHOW CREATE TRIGGER " + quoted);
        statements.add("DROP TRIGGER IF EXISTS " + quoted);
        statements.add("SET sql_mode = " + SqlText.literal(definition.text(1)));
        statements.add("SET collation_connection = " + SqlText.literal(definition.text(4)));
        statements.add(definition.text(2));
      }
    }
    return statements;
  }

  @Override
  public void fence() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      tryDefiners(connection);
      List<String> existing = triggers(connection).stream().map(row -> row.text(0)).toList();
      for (int i = 0; i < tables.size(); i++) {
        for (String event : EVENTS) {
          if (existing.contains(name + "_" + i + "_" + event)) {
            continue;
          }
          connection.execute(
              """
              CREATE TRIGGER %1$s_%2$s_%3$s BEFORE %3$s ON %4$s FOR EACH ROW
                IF @%1$s IS NULL THEN
                  SIGNAL SQLSTATE '25006' SET MESSAGE_TEXT = 'this database has moved to PhenixDB and is read-only';
                END IF\
              """
                  .formatted(name, i, event, MySqlSource.quote(tables.get(i).source().name())));
        }
      }
    }
  }

  private void dropFence(SqlConnection connection) throws SQLException {
    for (Row trigger : triggers(connection)) {
      if (trigger.text(0).startsWith(name)) {
        connection.execute("DROP TRIGGER " + MySqlSource.quote(trigger.text(0)));
      }
    }
  }

  @Override
  public void prepare(long feedPosition) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      createPositionTable(connection);
      connection.execute("REPLACE INTO " + name + " VALUES (1, ?)", feedPosition);
    }
  }

  @Override
  public void suspendTriggers() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (Row trigger : applicationTriggers(connection, tables)) {
        connection.execute("DROP TRIGGER " + MySqlSource.quote(trigger.text(0)));
      }
    }
  }

  @Override
  public Writer writer() throws SQLException {
    return new MySqlWriter(
        new SqlConnection(source.connect().jdbc(), "SET foreign_key_checks = 0, @" + name + " = 1"),
        name);
  }

  @Override
  public void restart(List<Sequence> sequences, List<Long> nextValues) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (int i = 0; i < sequences.size(); i++) {
        connection.execute(
            "ALTER TABLE %s AUTO_INCREMENT = %s"
                .formatted(MySqlSource.quote(sequences.get(i).source().name()), nextValues.get(i)));
      }
    }
  }

  @Override
  public void restore(List<String> undoStatements) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (String sql : undoStatements) {
        connection.execute(sql);
      }
    }
  }

  @Override
  public void open() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      dropFence(connection);
      connection.execute("DROP TABLE IF EXISTS " + name);
    }
  }

  private static final class MySqlWriter extends Writer {
    private final Map<String, MySqlType> types = new HashMap<>();

    MySqlWriter(SqlConnection connection, String positionTable) {
      super(connection, positionTable);
    }

    private MySqlType type(Column column) {
      return types.computeIfAbsent(column.sourceType(), MySqlType::new);
    }

    @Override
    protected String from(Table table) {
      return MySqlSource.quote(table.source().name());
    }

    @Override
    protected String deleteSql(Table table) {
      List<String> conditions = new ArrayList<>();
      for (int position : table.identifying()) {
        Column column = table.columns().get(position);
        String quoted = MySqlSource.quote(column.sourceName());
        MySqlType type = type(column);
        conditions.add(
            table.hasKey()
                ? type.comparable(quoted) + " = " + type.comparable("?")
                : type.sameAsParameter(quoted));
      }
      return "DELETE FROM %s WHERE %s LIMIT 1"
          .formatted(from(table), String.join(" AND ", conditions));
    }

    @Override
    protected String insertSql(Table table) {
      // With a trigger on the table, MySQL refuses to omit a generated column that is NOT NULL.
      return "INSERT INTO %s (%s) VALUES (%s)"
          .formatted(
              from(table),
              SqlText.join(
                  table.declared(), column -> MySqlSource.quote(column.sourceName()), ", "),
              SqlText.join(
                  table.declared(), column -> column.isGenerated() ? "DEFAULT" : "?", ", "));
    }

    @Override
    protected void bind(
        PreparedStatement statement, int index, Column column, @Nullable String value)
        throws SQLException {
      try {
        statement.setObject(index, value == null ? null : type(column).toParameter(value));
      } catch (IllegalArgumentException e) {
        throw new SQLException(
            "column %s cannot hold %s".formatted(column.sourceName(), Table.abbreviate(value)),
            "22000",
            e);
      }
    }
  }
}
