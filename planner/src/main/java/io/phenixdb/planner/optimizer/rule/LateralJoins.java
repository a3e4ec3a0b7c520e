package io.phenixdb.planner.optimizer.rule;

import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql2rel.TopDownGeneralDecorrelator;
import org.apache.calcite.tools.RelBuilder;

/**
 * Lateral joins as joins with what their right side is for all the rows of the left together
 * (Neumann, Improving Unnesting of Complex Queries, BTW 2025). A right side that reads a function's
 * rows stays as it is.
 *
 * <p>Each one that reads no outer row is decorrelated separately, because Calcite confuses the
 * columns of consecutive ones.
 *
 * <p>The class that does this is experimental in Calcite, so an upgrade must run the random
 * queries.
 */
final class LateralJoins extends RelHomogeneousShuttle {
  private final RelBuilder builder;

  LateralJoins(RelBuilder builder) {
    this.builder = builder;
  }

  @Override
  public RelNode visit(RelNode other) {
    if (!(other instanceof Correlate correlate)) {
      return super.visit(other);
    }
    RelNode prepared =
        correlate.copy(
            correlate.getTraitSet(),
            correlate.getLeft().accept(this),
            correlate.getRight().accept(new SelfContainedParts()),
            correlate.getCorrelationId(),
            correlate.getRequiredColumns(),
            correlate.getJoinType());
    // Decorrelation computes the left side twice, and the right side once for equal values.
    return hasDependentAsofJoin(correlate.getRight())
            || hasDependentWindowOrder(correlate.getRight())
            || VolatileCalls.areIn(correlate)
        ? prepared
        : TopDownGeneralDecorrelator.decorrelateQuery(prepared, builder);
  }

  /** The decorrelator would take such a join for an ordinary one. */
  private static boolean hasDependentAsofJoin(RelNode rel) {
    return rel instanceof AsofJoin
        ? !RelOptUtil.getVariablesUsed(rel).isEmpty()
        : rel.getInputs().stream().anyMatch(LateralJoins::hasDependentAsofJoin);
  }

  /** The decorrelator would leave the outer columns in the ORDER BY of a window. */
  private static boolean hasDependentWindowOrder(RelNode rel) {
    return (rel instanceof Project project
            && project.getProjects().stream().anyMatch(LateralJoins::hasDependentWindowOrder))
        || rel.getInputs().stream().anyMatch(LateralJoins::hasDependentWindowOrder);
  }

  private static boolean hasDependentWindowOrder(RexNode value) {
    return switch (value) {
      case RexOver over ->
          over.getWindow().orderKeys.stream()
              .anyMatch(key -> RexUtil.containsCorrelation(key.left));
      case RexCall call ->
          call.getOperands().stream().anyMatch(LateralJoins::hasDependentWindowOrder);
      default -> false;
    };
  }

  /** Treats the parts of a right side that read nothing from outside. */
  private final class SelfContainedParts extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode other) {
      return RelOptUtil.getVariablesUsed(other).isEmpty()
          ? other.accept(LateralJoins.this)
          : super.visit(other);
    }
  }
}
