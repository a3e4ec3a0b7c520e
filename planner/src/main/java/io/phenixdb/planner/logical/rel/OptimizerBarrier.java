package io.phenixdb.planner.logical.rel;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;

/**
 * The rows of its input. Only conditions that cannot reveal a row are moved below it. It vanishes
 * when the plan is lowered. Immutable.
 */
public final class OptimizerBarrier extends SingleRel implements PhenixRel {
  private final boolean materialized;

  private OptimizerBarrier(RelNode input, boolean materialized) {
    super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
    this.materialized = materialized;
  }

  /** A barrier over the rows that a policy or a view lets a user see. */
  public static OptimizerBarrier security(RelNode input) {
    return new OptimizerBarrier(input, false);
  }

  /** A barrier over a MATERIALIZED query. A sort above it is never approximate. */
  public static OptimizerBarrier materialized(RelNode input) {
    return new OptimizerBarrier(input, true);
  }

  public boolean isMaterialized() {
    return materialized;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new OptimizerBarrier(inputs.getFirst(), materialized);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).itemIf("materialized", true, materialized);
  }

  @Override
  public RowFacts facts(Function<RelNode, RowFacts> ofInput) {
    return ofInput.apply(getInput());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return lowering.lower(getInput());
  }
}
