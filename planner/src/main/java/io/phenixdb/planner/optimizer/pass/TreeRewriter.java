package io.phenixdb.planner.optimizer.pass;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.logical.convention.Plans;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * Applies rules to a tree of operators from the top down until none fires. It does without the
 * graph of Calcite's {@code HepPlanner}, so the rules see the inputs of a node as they are.
 */
public final class TreeRewriter {
  private final List<Rewrite> rules;

  /** Subtrees in which no rule fires. */
  private final Set<RelNode> settled = Collections.newSetFromMap(new IdentityHashMap<>());

  private TreeRewriter(List<Rewrite> rules) {
    this.rules = rules;
  }

  /** The rewritten plan; the same object when no rule fires. */
  public static RelNode apply(RelNode plan, Rewrite... rules) {
    return new TreeRewriter(Rewrite.enabled(List.of(rules))).rewritten(plan);
  }

  @SuppressWarnings("ReferenceEquality")
  private RelNode rewritten(RelNode start) {
    RelNode rel = start;
    while (!settled.contains(rel)) {
      RelNode result = firstResult(rel);
      RelNode next = result != null ? result : withRewrittenInputs(rel);
      if (next == rel) {
        settled.add(rel);
      }
      rel = next;
    }
    return rel;
  }

  private @Nullable RelNode firstResult(RelNode rel) {
    CancelPoint.check();
    for (Rewrite rewrite : rules) {
      if (RuleCall.changed(rewrite.implementation(), rel) instanceof RelNode result) {
        Passes.fired(Set.of(rewrite.rule()), rel, result);
        return result;
      }
    }
    return null;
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
