package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.parser.error.CancelPoint;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.hep.HepMatchOrder;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rel.RelNode;

/**
 * Applies rules to a plan from the top down until none fires.
 *
 * <p>Calcite's {@link HepPlanner} copies a plan into a graph and back, which takes longer than a
 * simple statement runs. Most rules do not fire for most plans, so they are first tried on the plan
 * as it is. A rule must therefore have no effect but its result.
 */
final class Rules {
  private Rules() {}

  /** The rewritten plan; the same object when no rule fires. */
  static RelNode apply(RelNode plan, RelOptRule... rules) {
    return apply(plan, List.of(rules));
  }

  static RelNode apply(RelNode plan, List<RelOptRule> rules) {
    if (!anyFires(plan, rules)) {
      return plan;
    }
    HepProgramBuilder program = new HepProgramBuilder().addMatchOrder(HepMatchOrder.TOP_DOWN);
    HepPlanner planner =
        new HepPlanner(program.addRuleCollection(rules).build()) {
          @Override
          public void checkCancel() {
            CancelPoint.check();
          }
        };
    planner.setRoot(plan);
    return planner.findBestExp();
  }

  private static boolean anyFires(RelNode rel, List<RelOptRule> rules) {
    if (RuleCall.firstResult(rules, rel) != null) {
      return true;
    }
    for (RelNode input : rel.getInputs()) {
      if (anyFires(input, rules)) {
        return true;
      }
    }
    return false;
  }
}
