package io.phenixdb.planner.rewrite.changes;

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

/** The changes of a table since a moment, oldest first. Immutable. */
final class ChangesRel extends AbstractRelNode implements PhenixRel {
  private static final double GUESSED_CHANGES = 10_000;

  private final ChangesFunction function;
  private final List<RexNode> operands;

  ChangesRel(
      RelOptCluster cluster,
      RelDataType rowType,
      ChangesFunction function,
      List<RexNode> operands) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.function = function;
    this.operands = List.copyOf(operands);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return GUESSED_CHANGES;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("function", function.getName())
        .item("operands", operands);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new PhysicalPlan.Changes(
        function.table(),
        function.others(),
        function.isJson(),
        operands.stream().map(lowering::expression).toList(),
        function.isOfConsumer(),
        lowering.columns(getRowType()),
        lowering.notes(this));
  }
}
