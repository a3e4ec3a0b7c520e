package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;

/** The objects that statements can use. It grows while they are created. */
final class Schema {
  /** Base tables, from parents to children. The second has two references to the first. */
  final List<Table> tables = new ArrayList<>();

  /** Views and partitions. */
  final List<Table> views = new ArrayList<>();

  final List<Routine> routines = new ArrayList<>();
  boolean hasGraph;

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
