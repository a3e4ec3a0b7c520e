package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.convention.PhenixConvention;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.RelMetadataQuery;

/** A part of a logical plan that is lowered already. */
final class LoweredRel extends AbstractRelNode implements PhenixRel {
  private final PhysicalPlan plan;
  private final double rows;

  /** Stands for a relation, of which so many rows are expected to be read. */
  LoweredRel(RelNode replaced, PhysicalPlan plan, double rows) {
    super(replaced.getCluster(), replaced.getCluster().traitSetOf(PhenixConvention.INSTANCE));
    this.rowType = replaced.getRowType();
    this.plan = plan;
    this.rows = rows;
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return rows;
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return plan;
  }
}
