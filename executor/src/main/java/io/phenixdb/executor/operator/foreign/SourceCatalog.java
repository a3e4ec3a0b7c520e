package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.catalog.foreign.SourceTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the descriptions of tables from a source. */
final class SourceCatalog {
  /** The types whose values are texts. Other types are only read as texts. */
  private static final Set<String> TEXT_TYPES =
      Set.of("text", "character varying", "varchar", "char", "tinytext", "mediumtext", "longtext");

  /** SQLite has no estimate, so its rows are counted up to this number. */
  private static final int COUNTED_ROWS = 100_000;

  private final Connection connection;
  private final SourceDialect dialect;
  private final @Nullable CatalogQueries queries;

  /** A table without its columns; {@code addressed} if its rows have a physical address. */
  private record Listed(@Nullable String schema, String name, double rows, boolean addressed) {
    List<String> qualified() {
      return schema == null ? List.of(name) : List.of(schema, name);
    }
  }

  SourceCatalog(Connection connection, SourceDialect dialect) {
    this.connection = connection;
    this.dialect = dialect;
    this.queries = CatalogQueries.of(dialect);
  }

  /** The table of a name, which may have a schema; empty if there is none. */
  List<SourceTable> table(List<String> name) throws SQLException {
    List<Listed> found = find(name.size() > 1 ? name.getFirst() : null, name.getLast());
    return found.isEmpty() ? List.of() : List.of(describe(found.getFirst()));
  }

  /** The tables of a schema whose names pass a test; 3F000 if the schema has none at all. */
  List<SourceTable> tables(String schema, Predicate<String> wanted) throws SQLException {
    List<Listed> found = find(schema, null);
    if (found.isEmpty()) {
      throw new DatabaseException(
          SqlState.INVALID_SCHEMA_NAME,
          "schema \"" + schema + "\" does not exist in the source, or has no tables");
    }
    List<SourceTable> tables = new ArrayList<>();
    for (Listed each : found) {
      if (wanted.test(each.name())) {
        tables.add(describe(each));
      }
    }
    return tables;
  }

  /** A source that folds names to upper case is asked for those too. */
  private List<Listed> find(@Nullable String schema, @Nullable String name) throws SQLException {
    List<Listed> found = list(schema, name);
    if (dialect == SourceDialect.H2 || dialect == SourceDialect.OTHER) {
      found = found.isEmpty() ? list(upper(schema), name) : found;
      found = found.isEmpty() ? list(upper(schema), upper(name)) : found;
    }
    return found;
  }

  private static @Nullable String upper(@Nullable String name) {
    return name == null ? null : name.toUpperCase(Locale.ROOT);
  }

  private List<Listed> list(@Nullable String schema, @Nullable String name) throws SQLException {
    if (queries != null) {
      return query(
          queries.tables(),
          schema,
          name,
          row ->
              new Listed(row.getString(1), row.getString(2), row.getDouble(3), row.getBoolean(4)));
    }
    String in = schema == null ? connection.getSchema() : schema;
    // The arguments are patterns, so other names may match.
    return all(
            connection.getMetaData().getTables(null, in, name, new String[] {"TABLE", "VIEW"}),
            row -> new Listed(row.getString("TABLE_SCHEM"), row.getString("TABLE_NAME"), 0, false))
        .stream()
        .filter(
            each -> Objects.equals(each.schema(), in) && (name == null || name.equals(each.name())))
        .toList();
  }

  private SourceTable describe(Listed table) throws SQLException {
    List<SourceColumn> key = new ArrayList<>();
    List<SourceColumn> columns =
        queries == null
            ? standardColumns(table, key)
            : query(
                queries.columns(),
                table.schema(),
                table.name(),
                row -> {
                  SourceColumn column =
                      column(
                          row.getString(1),
                          row.getString(2),
                          row.getBoolean(3),
                          row.getBoolean(4),
                          row.getBoolean(5),
                          row.getString(7));
                  if (row.getBoolean(6)) {
                    key.add(column);
                  }
                  return column;
                });
    return new SourceTable(
        table.qualified(),
        columns,
        key.isEmpty() && table.addressed() ? address(columns) : key,
        rows(table));
  }

  private SourceColumn column(
      String name,
      String typeText,
      boolean notNull,
      boolean filled,
      boolean plain,
      String collation) {
    DataType type = SourceTypes.of(dialect, typeText);
    String typeName = SourceTypes.Spelling.of(typeText).name();
    return new SourceColumn(
        name,
        typeName,
        type,
        notNull,
        filled,
        plain && (type.kind() != TypeKind.VARCHAR || TEXT_TYPES.contains(typeName)),
        collation);
  }

  private List<SourceColumn> standardColumns(Listed table, List<SourceColumn> key)
      throws SQLException {
    DatabaseMetaData metadata = connection.getMetaData();
    List<String> keyNames =
        all(
            metadata.getPrimaryKeys(null, table.schema(), table.name()),
            row -> row.getString("COLUMN_NAME"));
    List<SourceColumn> columns = new ArrayList<>();
    try (ResultSet row = metadata.getColumns(null, table.schema(), table.name(), null)) {
      while (row.next()) {
        if (Objects.equals(row.getString("TABLE_SCHEM"), table.schema())
            && table.name().equals(row.getString("TABLE_NAME"))) {
          columns.add(
              column(
                  row.getString("COLUMN_NAME"),
                  standardType(row),
                  row.getInt("NULLABLE") == DatabaseMetaData.columnNoNulls,
                  row.getString("COLUMN_DEF") != null
                      || "YES".equals(row.getString("IS_AUTOINCREMENT")),
                  false,
                  ""));
        }
      }
    }
    columns.stream().filter(column -> keyNames.contains(column.name())).forEach(key::add);
    return columns;
  }

  /** A type that holds all values of a JDBC type, whatever the source makes of its length. */
  private static String standardType(ResultSet column) throws SQLException {
    return switch (column.getInt("DATA_TYPE")) {
      case Types.BOOLEAN -> "boolean";
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER -> "integer";
      case Types.BIGINT -> "bigint";
      case Types.REAL, Types.FLOAT, Types.DOUBLE -> "double";
      case Types.DECIMAL, Types.NUMERIC -> "numeric";
      case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> "varbinary";
      case Types.DATE -> "date";
      case Types.TIME -> "time";
      case Types.TIMESTAMP -> "timestamp";
      case Types.TIMESTAMP_WITH_TIMEZONE -> "timestamp with time zone";
      default -> "unknown";
    };
  }

  /** The pseudo-columns that identify a row of a table without a key, within a transaction. */
  private List<SourceColumn> address(List<SourceColumn> columns) {
    return switch (dialect) {
      case POSTGRESQL -> List.of(pseudoColumn("tableoid", "oid"), pseudoColumn("ctid", "tid"));
      case SQLITE ->
          Stream.of("rowid", "_rowid_", "oid")
              .filter(name ->
                  columns.stream().noneMatch(column -> column.name().equalsIgnoreCase(name)))
              .limit(1)
              .map(name -> pseudoColumn(name, "integer"))
              .toList();
      case MYSQL, H2, PHENIXDB, OTHER -> List.of();
    };
  }

  private SourceColumn pseudoColumn(String name, String type) {
    return column(name, type, true, true, true, "");
  }

  private double rows(Listed table) throws SQLException {
    if (dialect == SourceDialect.SQLITE && table.addressed()) {
      String count =
          "SELECT COUNT(*) FROM (SELECT 1 FROM %s LIMIT %s)"
              .formatted(dialect.quoted(table.qualified()), COUNTED_ROWS);
      try (Statement statement = connection.createStatement()) {
        return all(statement.executeQuery(count), row -> row.getDouble(1)).getFirst();
      }
    }
    return table.rows() > 0 ? table.rows() : SourceTable.UNKNOWN_ROWS;
  }

  @FunctionalInterface
  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private <T> List<T> query(
      String sql, @Nullable String schema, @Nullable String name, RowReader<T> reader)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, schema);
      statement.setString(2, name);
      return all(statement.executeQuery(), reader);
    }
  }

  private static <T> List<T> all(ResultSet result, RowReader<T> reader) throws SQLException {
    try (result) {
      List<T> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(reader.read(result));
      }
      return rows;
    }
  }
}
