package io.phenixdb.planner.optimizer.rule;

import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalCorrelate;

/**
 * Lateral joins with an aggregate without groups, which gives one row for every outer row, as outer
 * joins. Decorrelation makes groups of the outer values, and an inner join would lose the rows
 * whose group is empty.
 */
final class LateralAggregates extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return rel instanceof Correlate correlate
            && correlate.getJoinType() == JoinRelType.INNER
            && givesOneRow(correlate.getRight())
        ? RelOptUtil.createCastRel(
            LogicalCorrelate.create(
                correlate.getLeft(),
                correlate.getRight(),
                correlate.getHints(),
                correlate.getCorrelationId(),
                correlate.getRequiredColumns(),
                JoinRelType.LEFT),
            correlate.getRowType(),
            true)
        : rel;
  }

  private static boolean givesOneRow(RelNode rel) {
    return switch (rel) {
      case Project project -> givesOneRow(project.getInput());
      case Aggregate aggregate ->
          aggregate.getGroupCount() == 0 && aggregate.getGroupType() == Aggregate.Group.SIMPLE;
      default -> false;
    };
  }
}
