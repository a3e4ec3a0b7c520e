package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the exact labels and defaults of columns. {@code information_schema} shows a question mark
 * for what is not in utf8mb3, and cuts binary defaults at a zero byte. A temporary table with the
 * same column stores the real values.
 */
record ColumnProbe(SqlConnection connection, List<String> warnings) {
  /** The errors of a user without the privilege, and of a read-only server. */
  private static final Set<Integer> REFUSED = Set.of(1044, 1142, 1290, 1792);

  /** A column's type with its exact labels. */
  String type(String table, String column, String shown) throws SQLException {
    int count = new MySqlType(shown).labels().size();
    if (count == 0 || !shown.contains("?")) {
      return shown;
    }
    boolean set = shown.startsWith("set");
    String rows =
        IntStream.range(0, count)
            .mapToObj(i -> "(" + Long.toUnsignedString(set ? 1L << i : i + 1) + ")")
            .collect(Collectors.joining(", "));
    List<String> labels = stored(table, column, rows, false);
    return labels.isEmpty()
        ? shown
        : (set ? "set(" : "enum(")
            + SqlText.join(labels, label -> SqlText.literal(label.replace("\\", "\\\\")), ",")
            + shown.substring(shown.lastIndexOf(')'));
  }

  /**
   * The constant default of a string or binary column in PostgreSQL's text form, if it can be read.
   */
  Optional<String> constantDefault(String table, Column column) throws SQLException {
    return stored(table, column.sourceName(), "(DEFAULT)", column.type().sql().equals("bytea"))
        .stream()
        .findFirst();
  }

  private List<String> stored(String table, String column, String rows, boolean binary)
      throws SQLException {
    String name = MySqlSource.quote(column);
    try {
      connection.execute(
          "CREATE TEMPORARY TABLE phenix_migration_probe (phenix_migration_row SERIAL PRIMARY KEY) SELECT %s FROM %s LIMIT 0"
              .formatted(name, MySqlSource.quote(table)));
    } catch (SQLException e) {
      if (!REFUSED.contains(e.getErrorCode())) {
        throw e;
      }
      warnings.add(
          "column %s.%s: without the privilege CREATE TEMPORARY TABLES, its labels and its default may be inexact"
              .formatted(table, column));
      return List.of();
    }
    connection.execute("INSERT INTO phenix_migration_probe (" + name + ") VALUES " + rows);
    String value =
        binary
            ? "CONCAT('\\\\x', LOWER(HEX(" + name + ")))"
            : "CONVERT(" + name + " USING utf8mb4)";
    List<String> values =
        connection.texts(
            "SELECT " + value + " FROM phenix_migration_probe ORDER BY phenix_migration_row");
    connection.execute("DROP TEMPORARY TABLE phenix_migration_probe");
    return values;
  }
}
