package io.phenixdb.planner.binder.continuous;

import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.Nullable;

/**
 * How the result of a bound SELECT follows from the columns of its tables. {@link #source} tells
 * what an input reference in its expressions means. Immutable once it is made.
 */
final class SelectLineage {
  /**
   * A column of a table.
   *
   * @param input the position of the table in FROM
   */
  record Source(int input, String column) {}

  private final List<@Nullable Source> sources = new ArrayList<>();
  private final List<RexNode> items;
  private @Nullable List<RexNode> keys;
  private int inputs;
  private boolean changesGroups;
  private boolean combinesGroups;

  SelectLineage(RelNode query) {
    this.items = fields(query);
    var _ =
        Rewrites.everywhere(
            query,
            new RexShuttle() {
              @Override
              public RexNode visitOver(RexOver over) {
                combinesGroups = true;
                return over;
              }

              @Override
              public RexNode visitSubQuery(RexSubQuery subquery) {
                combinesGroups = true;
                return subquery;
              }
            });
  }

  /** The select list. */
  List<RexNode> items() {
    return items;
  }

  /** The keys of the first aggregation; none without one. */
  List<RexNode> keys() {
    return keys == null ? List.of() : keys;
  }

  /** The column that a reference means; null for the result of an aggregate. */
  @Nullable Source source(RexInputRef reference) {
    return sources.get(reference.getIndex());
  }

  /** Whether groups are dropped or repeated: by HAVING, DISTINCT or a set-returning function. */
  boolean changesGroups() {
    return changesGroups;
  }

  /** Whether a row may depend on other groups: by a window, a subquery or grouping sets. */
  boolean combinesGroups() {
    return combinesGroups;
  }

  private List<RexNode> fields(RelNode rel) {
    if (!(rel instanceof Project
        || rel instanceof Filter
        || rel instanceof Aggregate
        || rel instanceof BiRel)) {
      int input = inputs++;
      return rel.getRowType().getFieldList().stream()
          .map(field -> reference(new Source(input, field.getName()), field.getType()))
          .toList();
    }
    List<RexNode> below = new ArrayList<>();
    rel.getInputs().forEach(input -> below.addAll(fields(input)));
    if (rel instanceof Project project) {
      return Rewrites.substituted(below::get).visitList(project.getProjects());
    }
    changesGroups |= keys != null;
    return rel instanceof Aggregate aggregate ? grouped(aggregate, below) : below;
  }

  private List<RexNode> grouped(Aggregate aggregate, List<RexNode> below) {
    List<RexNode> own = aggregate.getGroupSet().asList().stream().map(below::get).toList();
    keys = keys == null ? own : keys;
    combinesGroups |= aggregate.getGroupType() != Aggregate.Group.SIMPLE;
    List<RexNode> fields = new ArrayList<>(own);
    aggregate.getAggCallList().forEach(call -> fields.add(reference(null, call.getType())));
    return fields;
  }

  private RexNode reference(@Nullable Source source, RelDataType type) {
    sources.add(source);
    return new RexInputRef(sources.size() - 1, type);
  }
}
