package io.phenixdb.planner.optimizer.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * An inner join matches none of the NULLs that an outer join below it adds. This states that as an
 * IS NOT NULL filter, whose pushdown turns the outer join into an inner one.
 */
final class NullRejectingJoins extends RelHomogeneousShuttle {
  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Join join) || join.getJoinType() != JoinRelType.INNER) {
      return rel;
    }
    List<RelNode> inputs = new ArrayList<>(join.getInputs());
    int width = join.getLeft().getRowType().getFieldCount();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      List<RexNode> operands =
          conjunct.isA(SqlKind.EQUALS) ? ((RexCall) conjunct).getOperands() : List.of();
      for (RexNode operand : operands) {
        if (operand instanceof RexInputRef key && !key.getType().isStruct()) {
          int side = key.getIndex() < width ? 0 : 1;
          inputs.set(side, withoutPadding(inputs.get(side), key.getIndex() - side * width));
        }
      }
    }
    return inputs.equals(join.getInputs()) ? join : join.copy(join.getTraitSet(), inputs);
  }

  private static RelNode withoutPadding(RelNode input, int field) {
    if (!isPadded(input, field)) {
      return input;
    }
    RexBuilder builder = input.getCluster().getRexBuilder();
    return LogicalFilter.create(
        input,
        builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, builder.makeInputRef(input, field)));
  }

  /** Whether a field comes from a side of an outer join that is padded with NULLs. */
  private static boolean isPadded(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter -> isPadded(filter.getInput(), field);
      case Project project
          when !project.containsOver()
              && project.getProjects().get(field) instanceof RexInputRef below ->
          isPadded(project.getInput(), below.getIndex());
      case Join join when field < join.getLeft().getRowType().getFieldCount() ->
          join.getJoinType().generatesNullsOnLeft() || isPadded(join.getLeft(), field);
      case Join join ->
          join.getJoinType().generatesNullsOnRight()
              || isPadded(join.getRight(), field - join.getLeft().getRowType().getFieldCount());
      default -> false;
    };
  }
}
