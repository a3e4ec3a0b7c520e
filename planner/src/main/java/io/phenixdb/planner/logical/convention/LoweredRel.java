package io.phenixdb.planner.logical.convention;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;

/** A part of a logical plan that is lowered already. */
public final class LoweredRel extends AbstractRelNode implements PhenixRel {
  private final PhysicalPlan plan;
  private final double rows;

  /** Stands for a relation, of which this many rows are expected to be read. */
  public LoweredRel(RelNode replaced, PhysicalPlan plan, double rows) {
    super(replaced.getCluster(), replaced.getCluster().traitSetOf(Convention.NONE));
    this.rowType = replaced.getRowType();
    this.plan = plan;
    this.rows = rows;
  }

  /** Stands for a relation whose rows are read from a working table. */
  public static LoweredRel workingTable(
      RelNode replaced, String name, List<PlanColumn> columns, double rows) {
    return new LoweredRel(
        replaced,
        new PhysicalPlan.WorkingTable(name, columns, new PlanNotes(rows, rows, List.of())),
        rows);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return rows;
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return plan;
  }

  /** Rules must not take two parts with the same row type for one. */
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("id", getId());
  }
}
