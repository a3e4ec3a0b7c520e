package io.phenixdb.sqltests.plain;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a statement, in a form that does not depend on the driver.
 *
 * @param state the SQLSTATE of its error; empty without one
 * @param rows the values as texts, with all of their digits; of a modification, its count
 */
record Answer(String state, String message, List<String> types, List<List<String>> rows) {
  private static final int LAST_FINITE_YEAR = 200_000;

  static Answer failure(SQLException e) {
    return new Answer(
        Objects.requireNonNullElse(e.getSQLState(), "XX000"),
        String.valueOf(e.getMessage()),
        List.of(),
        List.of());
  }

  static Answer count(long rows) {
    return new Answer("", "", List.of("bigint"), List.of(List.of(Long.toString(rows))));
  }

  static Answer of(ResultSet result) throws SQLException {
    ResultSetMetaData columns = result.getMetaData();
    List<String> types = new ArrayList<>();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      types.add(type(columns.getColumnType(i), columns.getColumnTypeName(i)));
    }
    List<List<String>> rows = new ArrayList<>();
    while (result.next()) {
      List<String> row = new ArrayList<>();
      for (int i = 1; i <= types.size(); i++) {
        row.add(result.getObject(i) == null ? "<null>" : text(result, i, types.get(i - 1)));
      }
      rows.add(row);
    }
    return new Answer("", "", types, rows);
  }

  private static String type(int code, String name) {
    return switch (code) {
      case Types.BIT, Types.BOOLEAN -> "boolean";
      case Types.SMALLINT -> "smallint";
      case Types.INTEGER -> "integer";
      case Types.BIGINT -> "bigint";
      case Types.NUMERIC, Types.DECIMAL -> "numeric";
      case Types.REAL -> "real";
      case Types.DOUBLE -> "float8";
      case Types.DATE -> "date";
      case Types.TIMESTAMP -> name.equals("timestamptz") ? name : "timestamp";
      case Types.TIMESTAMP_WITH_TIMEZONE -> "timestamptz";
      case Types.VARCHAR -> "text";
      case Types.ARRAY -> "array";
      default -> name.toLowerCase(Locale.ROOT);
    };
  }

  private static String text(ResultSet result, int column, String type) throws SQLException {
    return switch (type) {
      case "boolean" -> Boolean.toString(result.getBoolean(column));
      case "real" -> Float.toString(result.getFloat(column));
      case "float8" -> Double.toString(result.getDouble(column));
      case "numeric" ->
          result.getObject(column) instanceof BigDecimal exact
              ? exact.toPlainString()
              : result.getString(column);
      case "date" -> {
        LocalDate date = result.getObject(column, LocalDate.class);
        yield moment(date.getYear(), date);
      }
      case "timestamp" -> {
        LocalDateTime local = result.getObject(column, LocalDateTime.class);
        yield moment(local.getYear(), local);
      }
      case "timestamptz" -> {
        OffsetDateTime zoned = result.getObject(column, OffsetDateTime.class);
        yield moment(zoned.getYear(), zoned.toInstant());
      }
      case "array" -> Arrays.toString((Object[]) ((Array) result.getObject(column)).getArray());
      default -> result.getString(column);
    };
  }

  /** Each driver has its own largest value for infinity. */
  private static String moment(int year, Object value) {
    return Math.abs(year) <= LAST_FINITE_YEAR
        ? value.toString()
        : year < 0 ? "-infinity" : "infinity";
  }

  boolean failed() {
    return !state.isEmpty();
  }

  Answer sorted() {
    return new Answer(
        state, message, types, rows.stream().sorted(Comparator.comparing(List::toString)).toList());
  }

  Answer firstColumns(int count) {
    return failed()
        ? this
        : new Answer(
            state,
            message,
            types.subList(0, count),
            rows.stream().map(row -> row.subList(0, count)).toList());
  }

  /** How this differs from the expected answer; null if it does not. */
  @Nullable String differenceFrom(Answer expected) {
    if (!state.equals(expected.state)) {
      return "error: [%s %s], not [%s %s]"
          .formatted(state, message, expected.state, expected.message);
    } else if (!types.equals(expected.types)) {
      return "types: " + types + ", not " + expected.types;
    } else if (rows.equals(expected.rows)) {
      return null;
    }
    return "rows: %s, not %s".formatted(without(expected), expected.without(this));
  }

  /** Some of the rows that another answer lacks, or the first rows if only the order differs. */
  private List<List<String>> without(Answer other) {
    List<List<String>> own = new ArrayList<>(rows);
    if (!sorted().rows.equals(other.sorted().rows)) {
      other.rows.forEach(own::remove);
    }
    return own.subList(0, Math.min(own.size(), 6));
  }
}
