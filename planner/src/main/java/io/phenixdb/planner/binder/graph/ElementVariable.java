package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A vertex or edge of a pattern under its variable; two places that use one variable share this
 * object. Filled while a pattern is read.
 */
final class ElementVariable {
  final String name;
  final ElementKind kind;

  /** Whether it stands for the edges of a quantified pattern, a list and not one row. */
  final boolean group;

  /** Positions of the element tables whose labels fit, before connections are looked at. */
  List<Integer> labelled;

  /** Positions of the element tables that can occur in a match. */
  List<Integer> tables;

  /** Inline WHERE conditions. */
  final List<SqlNode> conditions = new ArrayList<>();

  /** Its position in a path that is searched as a whole, or null when it is joined. */
  @Nullable PathMember member;

  /** Whether an expression reads this member of a path, which is then joined behind it. */
  boolean demanded;

  /** The place in each step of a path that it stands for; null unless it is an iterator. */
  PathOutput.@Nullable Place iterates;

  /** The edge whose match in the previous repetition it stands for, or null. */
  @Nullable ElementVariable previousOf;

  ElementVariable(String name, ElementKind kind, boolean group, List<Integer> labelled) {
    this.name = name;
    this.kind = kind;
    this.group = group;
    this.labelled = labelled;
    this.tables = labelled;
  }

  /** Whether it is one row of its own in FROM from the start. */
  boolean isJoined() {
    return !group && member == null && iterates == null;
  }

  /** Whether it may have no element: a path without edges has a step with only a first vertex. */
  boolean isOptional() {
    return iterates != null && iterates != PathOutput.Place.BEFORE;
  }

  /** A variable that stands for the element at a place of each step of a path. */
  static ElementVariable iterator(
      String name, PathOutput.Place place, GraphPattern.PathVariable path, ElementTables tables) {
    ElementKind kind = place == PathOutput.Place.EDGE ? ElementKind.EDGE : ElementKind.VERTEX;
    ElementVariable variable = new ElementVariable(name, kind, false, tables.all(kind));
    variable.tables = kind == ElementKind.EDGE ? path.edgeTables() : path.vertexTables(tables);
    variable.iterates = place;
    return variable;
  }
}
