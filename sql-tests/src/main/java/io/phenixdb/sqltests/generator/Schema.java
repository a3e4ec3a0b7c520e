package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects that statements can use. It grows while they are created. */
final class Schema {
  /** Base tables, from parents to children. The second has two references to the first. */
  final List<Table> tables = new ArrayList<>();

  /** Views and partitions. */
  final List<Table> views = new ArrayList<>();

  final List<Routine> routines = new ArrayList<>();
  final List<Indexed> indexed = new ArrayList<>();
  boolean hasGraph;

  /** Whether the graph has two vertex tables and two edge tables. See {@link Network}. */
  boolean hasDoubledGraph;

  /** Null unless the schema has them. */
  @Nullable Copies copies;

  /**
   * An expression that an index keeps, or the condition of a partial index.
   *
   * @param template with <code>{}</code> in the place of a column of the table
   */
  record Indexed(String table, String column, String template, Type type, Column.Role role) {}

  /**
   * A function of one argument.
   *
   * @param results the types of its columns if it returns a table, or else of its value
   */
  record Routine(String name, Type argument, List<Type> results, Kind kind) {}

  /** What a function returns. */
  enum Kind {
    VALUE,
    ROWS,
    SORTED_ROWS
  }
}
