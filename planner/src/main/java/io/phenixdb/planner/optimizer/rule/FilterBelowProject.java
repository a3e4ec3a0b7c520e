package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Moves a filter below a projection without windows. Calcite's rule fails an assertion where a
 * column that is a disjunction lands in a nested disjunction.
 */
final class FilterBelowProject extends FilterProjectTransposeRule {
  static final Rewrite REWRITE = new Rewrite(Rule.FILTER_BELOW_PROJECT, new FilterBelowProject());

  private FilterBelowProject() {
    super(Config.DEFAULT);
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    Project project = call.rel(1);
    if (!project.containsOver()
        && RelOptUtil.pushPastProjectUnlessBloat(filter.getCondition(), project, config.bloat())
            instanceof RexNode restated) {
      RexBuilder builder = filter.getCluster().getRexBuilder();
      RexNode condition =
          Rewrites.forFilter(
              builder, RexUtil.removeNullabilityCast(builder.getTypeFactory(), restated));
      call.transformTo(
          Plans.withInput(
              project, 0, filter.copy(filter.getTraitSet(), project.getInput(), condition)));
    }
  }
}
