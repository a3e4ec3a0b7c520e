package io.phenixdb.planner.optimizer.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelHintsPropagator;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.plan.RelOptRuleOperandChildPolicy;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/** A call of a rule on a plain tree of operators, outside of Calcite's planners. */
public final class RuleCall extends RelOptRuleCall {
  private @Nullable RelNode result;

  private RuleCall(RelOptRule rule, List<RelNode> matched) {
    super(
        matched.getFirst().getCluster().getPlanner(),
        rule.getOperand(),
        matched.toArray(RelNode[]::new),
        Map.of());
  }

  /** What the first rule that changes a node makes of it, or null. */
  public static @Nullable RelNode firstResult(List<RelOptRule> rules, RelNode rel) {
    for (RelOptRule rule : rules) {
      if (changed(rule, rel) instanceof RelNode result) {
        return result;
      }
    }
    return null;
  }

  /** What a rule makes of a node; null if it does not change it. */
  static @Nullable RelNode changed(RelOptRule rule, RelNode rel) {
    RelNode result = rule.getOperand().matches(rel) ? result(rule, rel) : null;
    return result == null || result.deepEquals(rel) ? null : result;
  }

  private static @Nullable RelNode result(RelOptRule rule, RelNode rel) {
    List<RelNode> matched = new ArrayList<>();
    matched.add(rel);
    if (!matchInputs(rule.getOperand(), rel, matched)) {
      return null;
    }
    RuleCall call = new RuleCall(rule, matched);
    if (rule.matches(call)) {
      rule.onMatch(call);
    }
    return call.result;
  }

  /** Adds the nodes that match the operands below one, in prefix order. */
  private static boolean matchInputs(
      RelOptRuleOperand operand, RelNode rel, List<RelNode> matched) {
    assert operand.childPolicy != RelOptRuleOperandChildPolicy.UNORDERED : operand.getRule();
    List<RelOptRuleOperand> below = operand.getChildOperands();
    if (below.size() > rel.getInputs().size()) {
      return false;
    }
    for (int i = 0; i < below.size(); i++) {
      RelNode input = rel.getInput(i);
      matched.add(input);
      if (!below.get(i).matches(input) || !matchInputs(below.get(i), input, matched)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void transformTo(
      RelNode transformed, Map<RelNode, RelNode> equivalents, RelHintsPropagator hints) {
    if (result == null) {
      result = hints.propagate(rel(0), transformed);
    }
  }
}
