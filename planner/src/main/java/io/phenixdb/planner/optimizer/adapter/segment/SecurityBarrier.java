package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/**
 * The rows of its input, which row policies have chosen with a subquery. No rule knows it, so no
 * condition from above gets below; it vanishes when the plan is lowered. Immutable.
 */
public final class SecurityBarrier extends SingleRel implements PhenixRel {
  /** A barrier over an input. */
  public SecurityBarrier(RelNode input) {
    super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SecurityBarrier(inputs.getFirst());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return lowering.lower(getInput());
  }
}
