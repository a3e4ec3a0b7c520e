package io.phenixdb.planner.optimizer.pass;

import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.planner.plan.verification.Verification;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelShuttle;

/** Runs the rules that rewrite a whole plan. Stateless. */
public final class Passes {
  private Passes() {}

  /** The plan after a pass, or the plan itself if the rule is switched off. */
  public static RelNode run(Rule rule, RelNode plan, UnaryOperator<RelNode> pass) {
    if (!rule.isEnabled()) {
      return plan;
    }
    RelNode result = pass.apply(plan);
    if (Verification.current() != null && !result.equals(plan) && !result.deepEquals(plan)) {
      fired(Set.of(rule), plan, result);
    }
    return result;
  }

  /** The same for a pass that visits each operator. */
  public static RelNode visit(Rule rule, RelNode plan, RelShuttle pass) {
    return run(rule, plan, rel -> rel.accept(pass));
  }

  /** Counts and checks that some rules have replaced an operator. */
  static void fired(Set<Rule> rules, RelNode before, RelNode after) {
    if (Verification.current() != null) {
      rules.forEach(Rule::count);
      LogicalPlanCheck.check(
          "the rule " + rules.stream().map(Rule::title).collect(Collectors.joining(" or ")),
          before,
          after);
    }
  }
}
