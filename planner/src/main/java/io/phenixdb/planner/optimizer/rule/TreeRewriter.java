package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.RelNode;

/**
 * Applies rules to a tree of operators from the top down until none fires. It does without the
 * graph of Calcite's {@code HepPlanner}, so the rules see the inputs of a node as they are.
 */
final class TreeRewriter {
  private final List<RelOptRule> rules;

  /** Subtrees in which no rule fires. */
  private final Set<RelNode> settled = Collections.newSetFromMap(new IdentityHashMap<>());

  private TreeRewriter(List<RelOptRule> rules) {
    this.rules = rules;
  }

  /** The rewritten plan; the same object when no rule fires. */
  static RelNode apply(RelNode plan, RelOptRule... rules) {
    return new TreeRewriter(List.of(rules)).rewritten(plan);
  }

  @SuppressWarnings("ReferenceEquality")
  private RelNode rewritten(RelNode start) {
    RelNode rel = start;
    while (!settled.contains(rel)) {
      RelNode result = RuleCall.firstResult(rules, rel);
      RelNode next = result != null ? result : withRewrittenInputs(rel);
      if (next == rel) {
        settled.add(rel);
      }
      rel = next;
    }
    return rel;
  }

  @SuppressWarnings("ReferenceEquality")
  private RelNode withRewrittenInputs(RelNode rel) {
    List<RelNode> inputs = new ArrayList<>();
    boolean same = true;
    for (RelNode input : rel.getInputs()) {
      inputs.add(rewritten(input));
      same &= inputs.getLast() == input;
    }
    return same ? rel : Plans.replaced(rel, inputs);
  }
}
