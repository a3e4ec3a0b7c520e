package io.phenixdb.sqltests;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Arrays;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Spells the typed values of a JDBC result as scripts and tests expect them: {@code true}, {@code
 * 1.0}, {@code [1, 2]}, and instants in UTC. Texts are never changed. Stateless.
 */
public final class Spelling {
  private static final DateTimeFormatter IN_UTC =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd ")
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .appendLiteral("+00")
          .toFormatter(Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private Spelling() {}

  /** The text of a column of the current row, or null. */
  public static String of(ResultSet rows, int column) throws SQLException {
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
          text.endsWith("+00") || text.endsWith("+00 BC") || text.endsWith("infinity")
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
        String text = of(elements, 2);
        all.add(text == null ? "NULL" : quoted ? "'" + text.replace("'", "''") + "'" : text);
      }
    }
    return all.toString();
  }
}
