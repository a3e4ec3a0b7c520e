package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.plan.verification.Rule;
import java.util.List;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Removes the duplicates from large operands of INTERSECT and EXCEPT first. An aggregation uses all
 * threads, and those operators use one.
 */
final class DistinctOperands extends RelHomogeneousShuttle {
  private static final double MIN_ROWS = 50_000;
  private static final double MIN_REDUCTION = 4;

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof SetOp operation) || operation.all || operation instanceof Union) {
      return rel;
    }
    List<RelNode> inputs = rel.getInputs().stream().map(DistinctOperands::reduced).toList();
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private static RelNode reduced(RelNode input) {
    RelMetadataQuery estimates = input.getCluster().getMetadataQuery();
    double rows = estimates.getRowCount(input);
    boolean forced = Rule.DISTINCT_OPERAND.isForced();
    if (rows < MIN_ROWS && !forced) {
      return input;
    }
    ImmutableBitSet all = ImmutableBitSet.range(input.getRowType().getFieldCount());
    RelNode distinct = LogicalAggregate.create(input, List.of(), all, null, List.of());
    return forced || estimates.getRowCount(distinct) * MIN_REDUCTION <= rows ? distinct : input;
  }
}
