package io.phenixdb.planner.optimizer.pass;

import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;

/** A Calcite rule, and the declared rule that it implements. */
public record Rewrite(Rule rule, RelOptRule implementation) {
  static List<Rewrite> enabled(List<Rewrite> rewrites) {
    List<Rewrite> enabled = new ArrayList<>(rewrites.size());
    for (Rewrite rewrite : rewrites) {
      if (rewrite.rule.isEnabled()) {
        enabled.add(rewrite);
      }
    }
    return enabled;
  }
}
