package io.phenixdb.torture.schema;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The expected content of the campaign's table and its dependent objects. Confined to one thread.
 */
final class TableModel {
  /**
   * A column beside {@code id} and {@code edits}; its values are those of its {@link ColumnType}.
   */
  static final class Column {
    /** Names the view, check, index and trigger of the column, whatever the column is called. */
    final int number;

    /** By the id of the row; a row without an entry has NULL. */
    final Map<Integer, String> values = new HashMap<>();

    String name;
    ColumnType type;
    @Nullable String defaultValue;
    boolean notNull;
    boolean checked;
    boolean triggered;
    boolean viewed;
    boolean partiallyIndexed;

    Column(int number, String name, ColumnType type) {
      this.number = number;
      this.name = name;
      this.type = type;
    }

    void set(int id, @Nullable String value) {
      values.compute(id, (unused, old) -> value);
    }
  }

  final List<Column> columns = new ArrayList<>();

  /** How often triggers have run, by the id of the row. */
  final SortedMap<Integer, Integer> edits = new TreeMap<>();

  final List<String> labels = new ArrayList<>(List.of("open", "closed", "lost"));
  String table = "t";
  String id = "id";
  String enumeration = "stage";
  boolean versioned;

  /** A value as a cast to text writes it. */
  String text(ColumnType type, String value) {
    return switch (type.family()) {
      case LABEL -> labels.get(Integer.parseInt(value));
      case LABELS -> labels(value).collect(Collectors.joining(",", "{", "}"));
      case SCALAR, ROUNDED, OPAQUE -> value;
    };
  }

  private Stream<String> labels(String positions) {
    return Arrays.stream(positions.split(","))
        .map(position -> labels.get(Integer.parseInt(position)));
  }

  String literal(ColumnType type, @Nullable String value) {
    if (value == null) {
      return "NULL";
    }
    String text = text(type, value);
    if (type.sql().startsWith("DECIMAL")) {
      return text;
    }
    return "'" + text.replace("'", "''") + "'";
  }

  String sql(ColumnType type) {
    return type.sql().replace(ColumnType.ENUMERATION, enumeration);
  }

  /** Queries with the rows that they must return. */
  Map<String, List<String>> expected() {
    Map<String, List<String>> answers = new LinkedHashMap<>();
    String items =
        columns.stream()
            .map(column -> ", CAST(" + column.name + " AS VARCHAR)")
            .collect(Collectors.joining());
    answers.put(
        "SELECT %s, edits%s FROM %s ORDER BY 1".formatted(id, items, table),
        edits.entrySet().stream()
            .map(row ->
                row.getKey()
                    + "|"
                    + row.getValue()
                    + columns.stream()
                        .map(column -> "|" + text(column, row.getKey()))
                        .collect(Collectors.joining()))
            .toList());
    for (Column column : columns) {
      if (column.viewed) {
        answers.put(
            "SELECT k, CAST(v AS VARCHAR) FROM view_" + column.number + " ORDER BY 1",
            edits.keySet().stream()
                .filter(row ->
                    !column.type.isComparable()
                        || column.type.values().getFirst().equals(column.values.get(row)))
                .map(row -> row + "|" + text(column, row))
                .toList());
      }
    }
    return answers;
  }

  private String text(Column column, int row) {
    String value = column.values.get(row);
    return value == null ? Subject.NULL : text(column.type, value);
  }
}
