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
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Keeps rules from changing how often a volatile function is called. Above a projection, it keeps a
 * call from being copied into every expression that reads its column, or dropped if none does.
 * Below a filter, it keeps a volatile condition from moving into a join or a grouping. It vanishes
 * when the plan is lowered. Immutable.
 */
public final class VolatileBarrier extends SingleRel implements PhenixRel {
  private final ImmutableBitSet volatileColumns;

  /** A barrier over an input. */
  public VolatileBarrier(RelNode input, ImmutableBitSet volatileColumns) {
    super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
    this.volatileColumns = volatileColumns;
  }

  /** The columns whose calls must be neither copied nor dropped. */
  public ImmutableBitSet volatileColumns() {
    return volatileColumns;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new VolatileBarrier(inputs.getFirst(), volatileColumns);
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
