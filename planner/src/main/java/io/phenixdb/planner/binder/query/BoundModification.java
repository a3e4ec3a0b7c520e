package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/**
 * An UPDATE, DELETE or MERGE whose names and types are resolved. Each of its rows takes the first
 * action whose condition is true. Expressions read the columns of the rows by id.
 *
 * @param rows those of the target, joined with the other tables and filtered by WHERE
 * @param rowId of the target's row; NULL where a MERGE has found none
 * @param oldRow a value for each column of the table
 * @param others the names of the other tables
 */
public record BoundModification(
    Relation rows, RexNode rowId, List<RexNode> oldRow, Namespace others, List<Action> actions) {
  /**
   * What is done with some rows.
   *
   * @param permitted whether row policies allow it for a row, which raises 42501 otherwise
   */
  public record Action(
      MergeAction.Kind kind, RexNode condition, RexNode permitted, Assignments assignments) {}

  /**
   * The values that an action gives to columns.
   *
   * @param shared values that are computed once for a row, with the ids by which others read them
   * @param values by ordinal, in the types of the columns
   * @param defaults the ordinals of the columns that get their defaults
   */
  public record Assignments(
      Map<RexNode, RexInputRef> shared, Map<Integer, RexNode> values, Set<Integer> defaults) {
    /** No assignments yet. */
    static Assignments empty() {
      return new Assignments(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashSet<>());
    }

    /** The ordinals of all assigned columns. */
    public List<Integer> ordinals() {
      return Stream.concat(values.keySet().stream(), defaults.stream()).toList();
    }
  }
}
