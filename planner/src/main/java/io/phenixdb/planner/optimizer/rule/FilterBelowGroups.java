package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Retyping;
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
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/**
 * Moves conditions below aggregates and set operations. {@link FilterPushdown} decides which may
 * move.
 */
final class FilterBelowGroups extends RelOptRule {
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
    if (below.isEmpty()) {
      return;
    }
    RelNode moved =
        input instanceof SetOp
            ? Plans.replaced(
                input, input.getInputs().stream().map(each -> filtered(each, below, call)).toList())
            : RuleCall.firstResult(
                List.of(CalciteRules.Rare.FILTER_BELOW_AGGREGATE),
                above.isEmpty() ? filter : Plans.filter(input, below));
    if (moved != null) {
      call.transformTo(Plans.filter(moved, above));
    }
  }

  /** The columns of a branch can differ from those of the result in whether they can be NULL. */
  private static RelNode filtered(RelNode branch, List<RexNode> terms, RelOptRuleCall call) {
    Retyping overBranch =
        new Retyping(branch.getCluster().getTypeFactory()) {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return RexInputRef.of(column.getIndex(), branch.getRowType());
          }
        };
    return call.builder().push(branch).filter(overBranch.apply(terms)).build();
  }
}
