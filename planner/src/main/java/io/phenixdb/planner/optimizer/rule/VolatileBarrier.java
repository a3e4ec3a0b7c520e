package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Keeps rules from changing how often a volatile function is called. Above a projection, it keeps a
 * call from being copied into every expression that reads its column, or dropped if none does.
 * Below a filter, it keeps a volatile condition from moving into a join or a grouping. It vanishes
 * when the plan is lowered. Immutable.
 */
public final class VolatileBarrier extends SingleRel implements PhenixRel {
  private final ImmutableBitSet volatileColumns;

  VolatileBarrier(RelNode input, ImmutableBitSet volatileColumns) {
    super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
    this.volatileColumns = volatileColumns;
  }

  /** The plan with its barriers, and with its {@link VolatileCalls} hidden. */
  static RelNode placed(RelNode original) {
    return withBarriers(VolatileCalls.hidden(original));
  }

  private static RelNode withBarriers(RelNode rel) {
    List<RelNode> inputs = rel.getInputs().stream().map(input -> guarded(placed(input))).toList();
    if (rel instanceof Filter filter
        && !RexUtil.isDeterministic(filter.getCondition())
        && !(inputs.getFirst() instanceof TableScan
            || inputs.getFirst() instanceof VolatileBarrier)) {
      inputs = List.of(new VolatileBarrier(inputs.getFirst(), ImmutableBitSet.of()));
    }
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private static RelNode guarded(RelNode rel) {
    if (!(rel instanceof Project project)) {
      return rel;
    }
    ImmutableBitSet columns =
        ImmutableBitSet.of(
            IntStream.range(0, project.getProjects().size())
                .filter(i -> !RexUtil.isDeterministic(project.getProjects().get(i)))
                .toArray());
    return columns.isEmpty() ? rel : new VolatileBarrier(rel, columns);
  }

  ImmutableBitSet volatileColumns() {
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
