package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads and compares two databases with JDBC alone. It uses no class of the migration. */
final class PlainJdbc {
  private PlainJdbc() {}

  /** A session whose settings do not depend on those of the server. */
  static Connection connect(String url) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    List<String> settings =
        switch (url.split(":", 3)[1]) {
          case "postgresql" ->
              List.of(
                  "SET timezone = 'UTC'; SET intervalstyle = postgres; SET bytea_output = hex; SET extra_float_digits = 3; SET search_path = public; SET standard_conforming_strings = on; SET array_nulls = on");
          case "mariadb" ->
              List.of(
                  "SET time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,ANSI_QUOTES', sql_select_limit = 999999999, sql_safe_updates = 0, completion_type = 0");
          case "phenix" ->
              List.of(
                  "SET catalog_names = 'postgresql'",
                  "SET intervalstyle = 'postgres'",
                  "SET timezone = 'UTC'");
          default -> List.of();
        };
    for (String sql : settings) {
      run(connection, sql);
    }
    return connection;
  }

  static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
    }
  }

  /** Asserts that each table of the source has the same rows in the target, and counts them. */
  static long assertEqualRows(String sourceUrl, String targetUrl) throws SQLException {
    long count = 0;
    try (Connection source = connect(sourceUrl);
        Connection target = connect(targetUrl)) {
      for (String table : tables(source)) {
        Map<String, String> types = new LinkedHashMap<>();
        try (ResultSet columns =
            source.getMetaData().getColumns(source.getCatalog(), source.getSchema(), table, "%")) {
          while (columns.next()) {
            if (columns.getString("TABLE_NAME").equals(table)) {
              types.put(
                  columns.getString("COLUMN_NAME"),
                  columns.getString("TYPE_NAME").toLowerCase(Locale.ROOT));
            }
          }
        }
        Map<List<String>, Integer> surplus = new HashMap<>();
        List<List<String>> rows = rows(source, sourceUrl, table, types);
        count += rows.size();
        rows.forEach(row -> surplus.merge(row, 1, Integer::sum));
        rows(target, targetUrl, table, types).forEach(row -> surplus.merge(row, -1, Integer::sum));
        surplus.values().removeIf(times -> times == 0);
        assertEquals(Map.of(), surplus, "source minus target in " + table + types);
      }
    }
    return count;
  }

  static List<String> tables(Connection source) throws SQLException {
    List<String> names = new ArrayList<>();
    try (ResultSet tables =
        source
            .getMetaData()
            .getTables(
                source.getCatalog(),
                source.getSchema(),
                "%",
                new String[] {"TABLE", "PARTITIONED TABLE"})) {
      while (tables.next()) {
        names.add(tables.getString("TABLE_NAME"));
      }
    }
    names.removeIf(name -> name.startsWith("phenix_migration_"));
    assertFalse(names.isEmpty());
    return names;
  }

  private static boolean isBinary(String type) {
    return type.matches(".*(blob|binary|bytea).*");
  }

  private static List<List<String>> rows(
      Connection connection, String url, String table, Map<String, String> types)
      throws SQLException {
    String text =
        url.startsWith("jdbc:mariadb") ? "CONVERT(\"%s\" USING utf8mb4)" : "CAST(\"%s\" AS text)";
    String sql =
        types.keySet().stream()
            .map(name -> (isBinary(types.get(name)) ? "\"%s\"" : text).formatted(name))
            .collect(Collectors.joining(", ", "SELECT ", " FROM \"" + table + '"'));
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result =
            statement.executeQuery(
                url.startsWith("jdbc:phenix") ? sql.toLowerCase(Locale.ROOT) : sql)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (String type : types.values()) {
          int index = row.size() + 1;
          row.add(
              result.getObject(index) == null
                  ? null
                  : isBinary(type)
                      ? HexFormat.of().formatHex(result.getBytes(index))
                      : normalized(type, result.getString(index)));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  private static String normalized(String type, String text) {
    if (type.matches("(float|double|real).*")) {
      return Double.valueOf(text).toString();
    }
    if (type.matches("(date)?time.*")) {
      return text.replace("+00", "").replaceFirst("(\\.\\d*?)0+$", "$1").replaceFirst("\\.$", "");
    }
    return type.startsWith("bool") ? text.toLowerCase(Locale.ROOT) : text;
  }
}
