package io.phenixdb.planner.optimizer.rule;

import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Lateral joins that name exactly the columns that their right side reads; those whose right side
 * reads none, as the joins that they are.
 */
final class UnrelatedJoins extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Correlate correlate)) {
      return rel;
    }
    ImmutableBitSet columns =
        RelOptUtil.correlationColumns(correlate.getCorrelationId(), correlate.getRight());
    if (!columns.isEmpty()) {
      return correlate.copy(
          correlate.getTraitSet(),
          correlate.getLeft(),
          correlate.getRight(),
          correlate.getCorrelationId(),
          columns,
          correlate.getJoinType());
    }
    return LogicalJoin.create(
        correlate.getLeft(),
        correlate.getRight(),
        correlate.getHints(),
        correlate.getCluster().getRexBuilder().makeLiteral(true),
        Set.of(),
        correlate.getJoinType());
  }
}
