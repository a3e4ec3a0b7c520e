package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.table.Scans;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCost;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table: the filter runs in the scan, only the wanted columns are read, a key or an index
 * is used where one fits.
 */
public final class SegmentScan extends AbstractRelNode implements PhenixRel {
  private final AccessPath path;

  /** A scan of an access path. */
  public SegmentScan(RelOptCluster cluster, AccessPath path) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.path = path;
  }

  /** What it reads. */
  public AccessPath path() {
    return path;
  }

  @Override
  protected RelDataType deriveRowType() {
    return rowType(getCluster().getTypeFactory(), path);
  }

  /** The row type of an access path's output. */
  public static RelDataType rowType(RelDataTypeFactory types, AccessPath path) {
    RelDataTypeFactory.Builder builder = types.builder();
    for (int column : path.columns()) {
      RelDataTypeField field = path.optTable().getRowType().getFieldList().get(path.field(column));
      builder.add(field.getName(), field.getType());
    }
    return builder.uniquify().build();
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    double rows = path.optTable().getRowCount();
    if (path.filter() == null) {
      return rows;
    }
    double estimate = Math.max(1, rows * Selectivity.of(path, getCluster().getRexBuilder()));
    Corrections learned = path.optTable().unwrap(Corrections.class);
    return learned == null || learned.factors().isEmpty()
        ? estimate
        : Math.max(1, Math.min(rows, estimate * learned.factor(path.signature())));
  }

  @Override
  public RelOptCost computeSelfCost(RelOptPlanner planner, RelMetadataQuery query) {
    return planner.getCostFactory().makeCost(path.optTable().getRowCount(), 0, 0);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("table", path.table().name())
        .item("columns", path.columns())
        .itemIf("filter", path.filter(), path.filter() != null)
        .item("tiers", path.tiers());
  }

  @Override
  public RowFacts facts(Function<RelNode, RowFacts> ofInput) {
    return Scans.facts(path.optTable())
        .projected(path.columns().stream().map(path::field).toList());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new AccessPathLowering(path, this, lowering).lower();
  }

  /** The scan in an order that an index has, or null when no index is worth it. */
  public @Nullable PhysicalPlan lowerInOrder(PlanLowering lowering, WantedOrder wanted) {
    return lowerInOrder(
        lowering, wanted, getCluster().getRexBuilder().identityProjects(getRowType()));
  }

  /** The same where the sort keys refer to some expressions over the scan's columns. */
  public @Nullable PhysicalPlan lowerInOrder(
      PlanLowering lowering, WantedOrder wanted, List<? extends RexNode> expressions) {
    return new AccessPathLowering(path, this, lowering).lowerInOrder(wanted, expressions);
  }

  /** How the ids of the rows that pass an access path's filter are found where they are few. */
  public static PhysicalPlan.FilterAccess filterAccess(
      AccessPath path, RelOptCluster cluster, PlanLowering lowering) {
    AccessPath rowIds =
        new AccessPath(
            path.optTable(),
            path.table(),
            List.of(ScanRequest.ROW_ID),
            path.filter(),
            path.tiers());
    return new AccessPathLowering(rowIds, new SegmentScan(cluster, rowIds), lowering)
        .filterAccess();
  }
}
