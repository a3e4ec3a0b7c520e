package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.EqualValues;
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
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rex.RexNode;

/**
 * Moves conditions below aggregates and set operations with Calcite's rules. A condition stays
 * above if it can tell apart the equal values that the operator merges, or if a grouping set is
 * empty: that set has a row even without input.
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
    return input instanceof SetOp
        || (input instanceof Aggregate aggregate && !aggregate.hasEmptyGroup());
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    RelNode input = call.rel(1);
    boolean merges = !(input instanceof Union union && union.all);
    List<RexNode> above = new ArrayList<>();
    List<RexNode> below = new ArrayList<>();
    for (RexNode term : RelOptUtil.conjunctions(filter.getCondition())) {
      (merges && !EqualValues.areAlikeTo(term) ? above : below).add(term);
    }
    RelNode passing = above.isEmpty() ? filter : Plans.filter(input, below);
    if (RuleCall.firstResult(TRANSPOSE, passing) instanceof RelNode moved) {
      call.transformTo(Plans.filter(moved, above));
    }
  }
}
