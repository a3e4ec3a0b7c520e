package io.phenixdb.tests.program;

import io.phenixdb.tests.program.Scope.Calls;
import java.util.ArrayList;
import java.util.List;

/** What a program has defined so far. A definition that fails on both sides still counts. */
final class World {
  /** Columns, parameters and variables share these names. */
  static final List<String> NAMES = List.of("id", "a", "b", "c", "n");

  final List<Relation> relations = new ArrayList<>();
  final List<Routine> routines = new ArrayList<>();

  /** The table and the name of each trigger. */
  final List<List<String>> triggers = new ArrayList<>();

  enum Kind {
    TABLE,
    PARTITIONED,
    PARTITION,
    PARENT,
    CHILD,
    VIEW
  }

  /**
   * A table or view of integers, whose rows differ in {@code id}.
   *
   * @param columns all of them; it changes with the schema
   */
  record Relation(String name, Kind kind, List<String> columns) {
    /** Neither the key nor the generated column. */
    List<String> values() {
      return columns.stream().filter(each -> !each.equals("id") && !each.equals("g")).toList();
    }
  }

  enum Shape {
    SCALAR,
    ROWS,
    PROCEDURE
  }

  /** A routine with two integer parameters. */
  record Routine(String name, Shape shape, Calls calls, List<String> parameters) {}

  List<Relation> relations(Kind... kinds) {
    return relations.stream().filter(each -> List.of(kinds).contains(each.kind())).toList();
  }

  /** The tables that store rows. */
  List<Relation> leaves() {
    return relations(Kind.TABLE, Kind.PARTITION, Kind.PARENT, Kind.CHILD);
  }
}
