package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.catalog.foreign.ForeignQuery;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;

/** A part of a plan that a foreign server computes. Immutable. */
final class ForeignRel extends AbstractRelNode implements PhenixRel {
  private final ForeignQuery query;
  private final List<Expression> parameters;
  private final List<Expression> limits;
  private final double rows;

  /** Takes the place of {@code replaced}, with its row type. */
  ForeignRel(
      RelNode replaced,
      double rows,
      ForeignQuery query,
      List<Expression> parameters,
      List<Expression> limits) {
    super(replaced.getCluster(), replaced.getCluster().traitSetOf(Convention.NONE));
    this.rowType = replaced.getRowType();
    this.rows = rows;
    this.query = query;
    this.parameters = List.copyOf(parameters);
    this.limits = List.copyOf(limits);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery metadata) {
    return rows;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("sql", query.sql()).item("id", getId());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    // A column that nothing reads is not fetched. It holds NULL, or a placeholder if it may not.
    List<PlanColumn> columns =
        PlanColumn.orNull(
            lowering.columns(getRowType()), i -> query.outputs().get(i) != ForeignQuery.UNREAD);
    return new PhysicalPlan.ForeignScan(query, parameters, limits, columns, lowering.notes(this));
  }
}
