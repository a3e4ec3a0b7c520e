package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.FilterPushdown;
import io.phenixdb.planner.optimizer.pass.RuleCall;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rex.RexNode;

/**
 * Moves conditions below aggregates and set operations with Calcite's rules. {@link FilterPushdown}
 * decides which may move.
 */
final class FilterBelowGroups extends RelOptRule {
  private static final List<RelOptRule> TRANSPOSE =
      List.of(CoreRules.FILTER_AGGREGATE_TRANSPOSE, CoreRules.FILTER_SET_OP_TRANSPOSE);

  FilterBelowGroups() {
    super(operand(Filter.class, operand(RelNode.class, any())), "FilterBelowGroups");
  }

  @Override
  public boolean matches(RelOptRuleCall call) {
    RelNode input = call.rel(1);
    return input instanceof SetOp || input instanceof Aggregate;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    RelNode input = call.rel(1);

    List<RexNode> above = new ArrayList<>();
    List<RexNode> below = new ArrayList<>();
    for (RexNode term : RelOptUtil.conjunctions(filter.getCondition())) {
      (FilterPushdown.passes(term, input) ? below : above).add(term);
    }
    RelNode passing = above.isEmpty() ? filter : Plans.filter(input, below);
    if (!below.isEmpty() && RuleCall.firstResult(TRANSPOSE, passing) instanceof RelNode moved) {
      call.transformTo(Plans.filter(moved, above));
    }
  }
}
