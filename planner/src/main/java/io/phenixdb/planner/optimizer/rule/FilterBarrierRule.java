package io.phenixdb.planner.optimizer.rule;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/** Moves the conditions that read no volatile column below a {@link VolatileBarrier}. */
final class FilterBarrierRule extends RelOptRule {

  FilterBarrierRule() {
    super(operand(Filter.class, operand(VolatileBarrier.class, any())), "FilterBarrierRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    VolatileBarrier barrier = call.rel(1);
    Map<Boolean, List<RexNode>> movable =
        RelOptUtil.conjunctions(filter.getCondition()).stream()
            .collect(
                Collectors.partitioningBy(term ->
                    RexUtil.isDeterministic(term)
                        && !RelOptUtil.InputFinder.bits(term)
                            .intersects(barrier.volatileColumns())));
    List<RexNode> below = movable.getOrDefault(true, List.of());
    if (!below.isEmpty()) {
      RelNode moved =
          new VolatileBarrier(
              filtered(filter, barrier.getInput(), below), barrier.volatileColumns());
      call.transformTo(filtered(filter, moved, movable.getOrDefault(false, List.of())));
    }
  }

  private static RelNode filtered(Filter filter, RelNode input, List<RexNode> terms) {
    return terms.isEmpty()
        ? input
        : filter.copy(
            filter.getTraitSet(),
            input,
            RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), terms));
  }
}
