package io.phenixdb.planner.binder.scope;

import com.google.common.collect.ImmutableSet;
import io.phenixdb.planner.logical.convention.Retyping;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Places bound expressions over one input. A column of the input becomes a reference by position;
 * in a subquery it becomes a field of the operator's correlation variable. Any other column belongs
 * to an outer query. Used for one operator.
 */
final class Placement extends Retyping {
  private final RelOptCluster cluster;
  private final OuterReferences outer;
  private final List<Integer> ids;
  private final List<RelDataTypeField> fields;
  private final Supplier<RelDataType> rowType;
  private final ImmutableBitSet.Builder correlated = ImmutableBitSet.builder();
  private @Nullable RexCorrelVariable variable;

  /** Places expressions over the rows of a relation. */
  Placement(OuterReferences outer, Relation input) {
    this(
        input.rel().getCluster(),
        outer,
        input.ids(),
        input.rel().getRowType().getFieldList(),
        input.rel()::getRowType);
  }

  /** Places expressions over the pairs of rows of a join. */
  Placement(OuterReferences outer, Relation left, Relation right) {
    this(
        left.rel().getCluster(),
        outer,
        Stream.concat(left.ids().stream(), right.ids().stream()).toList(),
        Stream.of(left, right)
            .flatMap(side -> side.rel().getRowType().getFieldList().stream())
            .toList(),
        () ->
            Join.deriveJoinRowType(
                left.rel().getRowType(),
                right.rel().getRowType(),
                JoinRelType.INNER,
                left.rel().getCluster().getTypeFactory(),
                null,
                List.of()));
  }

  private Placement(
      RelOptCluster cluster,
      OuterReferences outer,
      List<Integer> ids,
      List<RelDataTypeField> fields,
      Supplier<RelDataType> rowType) {
    super(cluster.getTypeFactory());
    this.cluster = cluster;
    this.outer = outer;
    this.ids = ids;
    this.fields = fields;
    this.rowType = rowType;
  }

  /** The ids of the input's columns. */
  List<Integer> ids() {
    return ids;
  }

  /** The correlation variables that the operator defines: none or one. */
  ImmutableSet<CorrelationId> variables() {
    return variable == null ? ImmutableSet.of() : ImmutableSet.of(variable.id);
  }

  /** The positions of the columns that subqueries read. */
  ImmutableBitSet correlatedColumns() {
    return correlated.build();
  }

  @Override
  public RexNode visitInputRef(RexInputRef reference) {
    int position = ids.indexOf(reference.getIndex());
    return position < 0
        ? outer.to(reference)
        : new RexInputRef(position, fields.get(position).getType());
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
    return OuterReferences.withRel(visited, correlated(visited.rel));
  }

  /** An operator that runs for each row of the input, with its references to that row resolved. */
  RelNode correlated(RelNode rel) {
    return outer.mayRead(ids) ? outer.replaced(rel, this::field) : rel;
  }

  private @Nullable RexNode field(int id) {
    int position = ids.indexOf(id);
    if (position < 0) {
      return null;
    }
    RexBuilder builder = cluster.getRexBuilder();
    if (variable == null) {
      variable = (RexCorrelVariable) builder.makeCorrel(rowType.get(), cluster.createCorrel());
    }
    correlated.set(position);
    return builder.makeFieldAccess(variable, position);
  }
}
