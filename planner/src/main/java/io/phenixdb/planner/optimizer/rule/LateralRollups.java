package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Separates the empty grouping set of a correlated aggregate from the others, so that both parts
 * can be decorrelated. Only the empty set has a row for an outer row without input.
 *
 * <pre>
 * Aggregate(ROLLUP(a))          UNION ALL
 *   Filter(k = $0.k)     =&gt;       Aggregate(a) of Filter(k = $0.k)
 *                                 Aggregate() of Filter(k = $0.k)
 * </pre>
 */
final class LateralRollups extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return rel instanceof Aggregate aggregate
            && aggregate.hasEmptyGroup()
            && aggregate.getGroupCount() > 0
            && Dependence.readsOuterRow(aggregate)
            && Dependence.isRepeatable(aggregate.getInput())
            && !RowOrder.consumesSort(aggregate)
        ? split(aggregate)
        : rel;
  }

  private static RelNode split(Aggregate aggregate) {
    List<ImmutableBitSet> sets = new ArrayList<>(aggregate.getGroupSets());
    sets.removeIf(ImmutableBitSet::isEmpty);
    List<RelNode> branches = new ArrayList<>();
    if (!sets.isEmpty()) {
      branches.add(
          aggregate.copy(
              aggregate.getTraitSet(),
              aggregate.getInput(),
              aggregate.getGroupSet(),
              sets,
              aggregate.getAggCallList()));
    }
    branches.addAll(
        Collections.nCopies(aggregate.getGroupSets().size() - sets.size(), total(aggregate)));
    return RelOptUtil.createCastRel(
        branches.size() == 1 ? branches.getFirst() : LogicalUnion.create(branches, true),
        aggregate.getRowType(),
        true);
  }

  /** The row of the empty set. */
  private static RelNode total(Aggregate aggregate) {
    RexBuilder builder = aggregate.getCluster().getRexBuilder();
    List<AggregateCall> calls =
        aggregate.getAggCallList().stream().filter(call -> !isGrouping(call)).toList();
    RelNode total =
        LogicalAggregate.create(aggregate.getInput(), List.of(), ImmutableBitSet.of(), null, calls);
    List<RexNode> columns = new ArrayList<>();
    for (RexNode key : Plans.columns(aggregate).subList(0, aggregate.getGroupCount())) {
      columns.add(builder.makeNullLiteral(key.getType()));
    }
    Iterator<RexNode> results = Plans.columns(total).iterator();
    for (AggregateCall call : aggregate.getAggCallList()) {
      long allBits = (1L << call.getArgList().size()) - 1;
      columns.add(
          isGrouping(call)
              ? builder.makeExactLiteral(BigDecimal.valueOf(allBits), call.getType())
              : results.next());
    }
    return Plans.projectAs(total, columns, aggregate);
  }

  private static boolean isGrouping(AggregateCall call) {
    return AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size())
        == AggregateFunction.GROUPING;
  }
}
