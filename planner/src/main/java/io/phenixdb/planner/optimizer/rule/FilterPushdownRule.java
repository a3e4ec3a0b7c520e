package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.FilterPushdown;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;

/**
 * Moves conditions below the operators that Calcite's rules do not pass: barriers, sorts and
 * windows. It also moves them to the left side of a lateral join that was not decorrelated.
 */
final class FilterPushdownRule extends RelOptRule {

  FilterPushdownRule() {
    super(operand(Filter.class, operand(RelNode.class, any())), "FilterPushdownRule");
  }

  @Override
  public boolean matches(RelOptRuleCall call) {
    RelNode rel = call.rel(1);
    return rel instanceof Project project
        ? project.containsOver()
        : rel instanceof Correlate
            || (rel instanceof SingleRel && !(rel instanceof Filter || rel instanceof Aggregate));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    RelNode rel = call.rel(1);
    List<RexNode> above = new ArrayList<>();
    List<RexNode> below = new ArrayList<>();
    for (RexNode term : RelOptUtil.conjunctions(filter.getCondition())) {
      if (FilterPushdown.passes(term, rel)) {
        below.add(FilterPushdown.restated(term, rel));
      } else {
        above.add(term);
      }
    }
    if (!below.isEmpty()) {
      call.transformTo(
          Plans.filter(Plans.withInput(rel, 0, Plans.filter(rel.getInput(0), below)), above));
    }
  }
}
