package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Outcomes.Outcome;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.postgresql.copy.CopyOut;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Runs the blocks of a script through pgjdbc, and spells typed values as the scripts do. Texts are
 * never changed. Stateless.
 */
final class PostgresOutcomes {
  private static final DateTimeFormatter IN_UTC =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd ")
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .appendLiteral("+00")
          .toFormatter(Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private PostgresOutcomes() {}

  /** A script goes on after an expected error, which on this port takes a savepoint. */
  static Outcome run(Connection connection, SqlScript.Block block) throws SQLException {
    BaseConnection driver = connection.unwrap(BaseConnection.class);
    boolean guarded =
        block.kind() == SqlScript.Kind.ERROR
            && driver.getTransactionState() == TransactionState.OPEN;
    if (guarded) {
      driver.execSQLUpdate("SAVEPOINT expected_error");
    }
    Outcome outcome = run(connection, block.sql());
    if (guarded && driver.getTransactionState() == TransactionState.FAILED) {
      driver.execSQLUpdate("ROLLBACK TO expected_error");
    }
    return outcome;
  }

  static Outcome run(Connection connection, String sql) throws SQLException {
    return sql.matches("(?s)COPY .* TO STDOUT.*")
        ? copyOut(connection.unwrap(BaseConnection.class), sql)
        : Outcomes.run(connection, sql, PostgresOutcomes::text);
  }

  private static Outcome copyOut(BaseConnection driver, String sql) {
    try {
      CopyOut copy = driver.getCopyAPI().copyOut(sql);
      List<String> records = new ArrayList<>();
      for (byte[] record = copy.readFromCopy(); record != null; record = copy.readFromCopy()) {
        records.add(new String(record, 0, record.length - 1, StandardCharsets.UTF_8));
      }
      return new Outcome("", "", -1, "", records);
    } catch (SQLException e) {
      return new Outcome(e.getSQLState(), e.getMessage(), -1, "", List.of());
    }
  }

  private static String text(ResultSet rows, int column) throws SQLException {
    String text = rows.getString(column);
    if (text == null) {
      return null;
    }
    if (rows.getMetaData().getColumnType(column) == Types.ARRAY) {
      return elements(rows.getArray(column));
    }
    return switch (rows.getMetaData().getColumnTypeName(column)) {
      case "bool" -> Boolean.toString(rows.getBoolean(column));
      case "float4" -> Float.toString(rows.getFloat(column));
      case "float8" -> Double.toString(rows.getDouble(column));
      case "vector", "halfvec" ->
          Arrays.stream(text.substring(1, text.length() - 1).split(","))
              .map(element -> Float.valueOf(element).toString())
              .collect(Collectors.joining(",", "[", "]"));
      case "timestamptz" ->
          text.endsWith("+00") || text.endsWith("infinity")
              ? text
              : IN_UTC.format(rows.getObject(column, OffsetDateTime.class));
      default -> text;
    };
  }

  private static String elements(Array array) throws SQLException {
    StringJoiner all = new StringJoiner(", ", "[", "]");
    try (ResultSet elements = array.getResultSet()) {
      boolean quoted = elements.getMetaData().getColumnType(2) == Types.VARCHAR;
      while (elements.next()) {
        String text = text(elements, 2);
        all.add(text == null ? "NULL" : quoted ? "'" + text.replace("'", "''") + "'" : text);
      }
    }
    return all.toString();
  }
}
