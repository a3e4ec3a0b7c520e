package io.phenixdb.planner.optimizer.pass;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.MulticastRelOptListener;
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
public final class Rules {
  private Rules() {}

  /** The rewritten plan; the same object when no rule fires. */
  public static RelNode apply(RelNode plan, Rewrite... rules) {
    return apply(plan, List.of(rules));
  }

  /** The same for a list. */
  public static RelNode apply(RelNode plan, List<Rewrite> declared) {
    List<Rewrite> enabled = Rewrite.enabled(declared);
    List<RelOptRule> rules = enabled.stream().map(Rewrite::implementation).toList();
    if (rules.isEmpty() || !anyFires(plan, rules)) {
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
    FiredRules fired = new FiredRules(enabled);
    planner.addListener(fired);
    planner.setRoot(plan);
    RelNode result = planner.findBestExp();
    // Between two steps of one of Calcite's rules, a plan may have undeclared outer rows.
    Passes.fired(fired.rules, plan, result);
    return result;
  }

  /** Collects the rules that have had a result. */
  private static final class FiredRules extends MulticastRelOptListener {
    private final List<Rewrite> rewrites;
    private final Set<Rule> rules = EnumSet.noneOf(Rule.class);

    FiredRules(List<Rewrite> rewrites) {
      this.rewrites = rewrites;
    }

    @Override
    public void ruleProductionSucceeded(RuleProductionEvent event) {

      for (Rewrite rewrite : rewrites) {
        if (rewrite.implementation().equals(event.getRuleCall().getRule())) {
          rules.add(rewrite.rule());
        }
      }
    }
  }

  private static boolean anyFires(RelNode rel, List<RelOptRule> rules) {
    CancelPoint.check();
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
