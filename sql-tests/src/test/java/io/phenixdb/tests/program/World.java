package io.phenixdb.tests.program;

import io.phenixdb.tests.program.Scope.Calls;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a program has defined so far. A definition that fails on both sides still counts. */
final class World {
  /** Columns, parameters and variables share these names. */
  static final List<String> NAMES = List.of("id", "a", "b", "c", "n");

  final List<Relation> relations = new ArrayList<>();
  final List<Routine> routines = new ArrayList<>();

  /** The table and the name of each trigger. */
  final List<List<String>> triggers = new ArrayList<>();

  /** Each program leaves some features out, so that one fault does not hide the others. */
  final Set<Feature> features = EnumSet.noneOf(Feature.class);

  enum Feature {
    TRIGGERS,
    /** Variables and parameters have the names of columns. */
    COLLISIONS,
    FUNCTIONS_THAT_WRITE,
    /** Not on shards, which may get the result of a subquery before they have a row for it. */
    SUBQUERIES_THAT_WRITE,
    PLPGSQL,
    /** Other ways to write names and numbers. */
    SPELLINGS
  }

  /** The calls of immutable functions that an index or a generated column keeps, over a and b. */
  final List<Kept> kept = new ArrayList<>();

  /** Whether a routine may depend on a generated column, which then must not become stale. */
  boolean keptMayBeNeeded;

  record Kept(String table, String function, boolean indexed) {}

  /** For each view, how many of the first routines it may call. */
  final Map<String, Integer> callable = new HashMap<>();

  /** The names of the partitioned table and of the views over it. */
  final Set<String> partitioned = new HashSet<>();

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
      return columns.stream().filter(each -> !each.matches("id|g")).toList();
    }
  }

  enum Shape {
    SCALAR,
    ROWS,
    PROCEDURE
  }

  /** A routine with two integer parameters. */
  record Routine(String name, Shape shape, Calls calls, List<String> parameters) {}

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  /** The relations whose use cannot lead to a recursion. */
  List<Relation> relations(Scope scope) {
    return relations.stream()
        .filter(each -> callable.getOrDefault(each.name(), 0) <= scope.routines())
        .toList();
  }

  List<Relation> relations(Kind... kinds) {
    return relations.stream().filter(each -> List.of(kinds).contains(each.kind())).toList();
  }

  /** The tables that store rows. */
  List<Relation> leaves() {
    return relations(Kind.TABLE, Kind.PARTITION, Kind.PARENT, Kind.CHILD);
  }
}
