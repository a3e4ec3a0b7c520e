package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import java.util.List;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSimplify;
import org.apache.calcite.rex.RexUtil;

/**
 * Conditions without subqueries in their simplest form: {@code x = x} as {@code x IS NOT NULL},
 * which rules for joins would take for always true. Those with subqueries have to wait, for a
 * membership is taken for never NULL there.
 */
final class SimplifiedConditions extends RelHomogeneousShuttle {
  /**
   * Larger conditions stay as they are: the time to simplify one grows with the cube of its terms,
   * to a second at {@code NOT IN} with 300 values.
   */
  private static final int MAX_NODES = 64;

  @Override
  public RelNode visit(RelNode other) {
    return Plans.withCondition(super.visit(other), each -> simplified(each, other));
  }

  private static RexNode simplified(RexNode condition, RelNode rel) {
    RexBuilder builder = rel.getCluster().getRexBuilder();
    RexSimplify simplify =
        new RexSimplify(builder, RelOptPredicateList.EMPTY, ExpressionBuilder.NO_FOLDING);
    List<RexNode> conjuncts =
        RelOptUtil.conjunctions(condition).stream()
            .map(each ->
                each.nodeCount() <= MAX_NODES && RexUtil.SubQueryFinder.find(each) == null
                    ? simplify.simplifyUnknownAsFalse(each)
                    : each)
            .toList();
    return RexUtil.composeConjunction(builder, conjuncts);
  }
}
