package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;

/**
 * Takes conditions that all terms of a disjunction share out of it: {@code (p AND q) OR (p AND r)}
 * becomes {@code p AND (q OR r)}, so that {@code p} can join or go down.
 */
final class CommonFactors extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    return Plans.withCondition(
        super.visit(other), each -> factored(each, other.getCluster().getRexBuilder()));
  }

  private static RexNode factored(RexNode condition, RexBuilder builder) {
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    List<RexNode> factored =
        conjuncts.stream()
            .map(each -> isFactorable(each) ? RexUtil.pullFactors(builder, each) : each)
            .toList();
    return factored.equals(conjuncts) ? condition : RexUtil.composeConjunction(builder, factored);
  }

  /** Two equal calls of a volatile function are two values, and have to stay two. */
  private static boolean isFactorable(RexNode condition) {
    return condition.getKind() == SqlKind.OR && RexUtil.isDeterministic(condition);
  }
}
