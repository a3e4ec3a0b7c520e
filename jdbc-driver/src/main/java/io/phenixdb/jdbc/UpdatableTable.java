package io.phenixdb.jdbc;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.calcite.avatica.ColumnMetaData;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * The table that the rows of a result set can be written back to.
 *
 * @param name quoted, with its schema
 * @param columns for each column of the result its quoted name in the table, null where it is
 *     computed
 * @param key positions in the result of a key's columns, from 0
 */
record UpdatableTable(String name, List<@Nullable String> columns, List<Integer> key) {

  /**
   * The table of a result, or null where its rows cannot be found again: its columns come from
   * several tables or from none, or no key is among them.
   */
  static @Nullable UpdatableTable of(PhenixConnection connection, Meta.Signature signature)
      throws SQLException {
    ColumnMetaData first = null;
    List<@Nullable String> names = new ArrayList<>();
    for (ColumnMetaData column : signature.columns) {
      boolean computed = column.tableName == null || column.tableName.isEmpty();
      names.add(computed ? null : column.columnName);
      if (computed) {
        continue;
      }
      if (first == null) {
        first = column;
      } else if (!first.tableName.equals(column.tableName)
          || !first.schemaName.equals(column.schemaName)) {
        return null;
      }
    }
    if (first == null) {
      return null;
    }
    List<Integer> key = key(connection, first, names);
    if (key.isEmpty() || key.contains(-1)) {
      key = uniqueKey(connection, first, signature.columns, names);
    }
    names.replaceAll(name -> name == null ? null : quoted(name));
    return key.isEmpty()
        ? null
        : new UpdatableTable(quoted(first.schemaName) + "." + quoted(first.tableName), names, key);
  }

  private static List<Integer> key(
      PhenixConnection connection, ColumnMetaData table, List<@Nullable String> names)
      throws SQLException {
    List<Integer> positions = new ArrayList<>();
    try (ResultSet keys =
        connection.getMetaData().getPrimaryKeys(null, table.schemaName, table.tableName)) {
      while (keys.next()) {
        positions.add(names.indexOf(keys.getString("COLUMN_NAME")));
      }
    }
    return positions;
  }

  /**
   * The positions of a unique key that is in the result and cannot be NULL; empty if there is none.
   */
  private static List<Integer> uniqueKey(
      PhenixConnection connection,
      ColumnMetaData table,
      List<ColumnMetaData> columns,
      List<@Nullable String> names)
      throws SQLException {
    Map<String, List<Integer>> keys = new LinkedHashMap<>();
    try (ResultSet parts =
        connection
            .getMetaData()
            .getIndexInfo(null, table.schemaName, table.tableName, true, true)) {
      while (parts.next()) {
        String column = parts.getString("COLUMN_NAME");
        boolean usable = column != null && parts.getString("FILTER_CONDITION") == null;
        keys.computeIfAbsent(parts.getString("INDEX_NAME"), name -> new ArrayList<>())
            .add(usable ? names.indexOf(column) : -1);
      }
    }
    Predicate<Integer> identifies =
        position ->
            position >= 0 && columns.get(position).nullable == ResultSetMetaData.columnNoNulls;
    return keys.values().stream()
        .filter(key -> key.stream().allMatch(identifies))
        .findFirst()
        .orElse(List.of());
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** Positions in the result of the columns that the table has. */
  List<Integer> stored() {
    List<Integer> stored = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i) != null) {
        stored.add(i);
      }
    }
    return stored;
  }

  /** Reads a row; its parameters are the key's values. */
  String select() {
    return "SELECT " + list(stored(), "") + " FROM " + name + where();
  }

  /** Changes columns of a row and reads it; its parameters are their values and the key's. */
  String update(Collection<Integer> changed) {
    return "UPDATE " + name + " SET " + list(changed, " = ?") + where() + returning();
  }

  /** The clause that reads a changed row. */
  String returning() {
    return " RETURNING " + list(stored(), "");
  }

  /** Deletes a row; its parameters are the key's values. */
  String delete() {
    return "DELETE FROM " + name + where();
  }

  /** Adds a row; its parameters are the values of the columns. */
  String insert(Collection<Integer> given) {
    return given.isEmpty()
        ? "INSERT INTO " + name + " DEFAULT VALUES"
        : "INSERT INTO "
            + name
            + " ("
            + list(given, "")
            + ") VALUES (?"
            + ", ?".repeat(given.size() - 1)
            + ")";
  }

  private String where() {
    return " WHERE " + list(key, " = ?").replace(" = ?, ", " = ? AND ");
  }

  private String list(Collection<Integer> positions, String suffix) {
    return String.join(", ", positions.stream().map(i -> columns.get(i) + suffix).toList());
  }
}
