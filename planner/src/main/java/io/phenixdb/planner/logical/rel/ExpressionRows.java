package io.phenixdb.planner.logical.rel;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;

/** VALUES whose expressions read no columns but are not all literals. Immutable. */
public final class ExpressionRows extends AbstractRelNode implements PhenixRel {
  private final List<List<RexNode>> rows;

  /** Rows whose expressions have the types of the fields. */
  public ExpressionRows(RelOptCluster cluster, RelDataType rowType, List<List<RexNode>> rows) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.rows = List.copyOf(rows);
  }

  public List<List<RexNode>> rows() {
    return rows;
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return rows.size();
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("id", id);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new PhysicalPlan.Values(
        rows.stream().map(row -> row.stream().map(lowering::expression).toList()).toList(),
        lowering.columns(getRowType()),
        lowering.notes(this));
  }
}
