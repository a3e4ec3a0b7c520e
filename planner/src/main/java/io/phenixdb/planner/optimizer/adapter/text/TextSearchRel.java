package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.FilterColumns;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCost;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an access path whose texts match a query, found by a full-text index. Output: the
 * path's columns, then the score.
 */
public final class TextSearchRel extends AbstractRelNode implements PhenixRel {
  /** Share of a table's rows that a query of a few words is taken to match. */
  private static final double MATCHING_SHARE = 0.02;

  private final AccessPath path;
  private final MatchedRows rows;
  private final @Nullable Best best;

  /**
   * How many of the rows are wanted, best first.
   *
   * @param offset rows wanted beyond the limit, or null
   */
  record Best(RexNode limit, @Nullable RexNode offset) {}

  /**
   * A search.
   *
   * @param best null for all rows that match
   */
  TextSearchRel(RelOptCluster cluster, MatchedRows rows, @Nullable Best best) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.path = rows.path();
    this.rows = rows;
    this.best = best;
  }

  /**
   * The search at the bottom of a subtree that only computes columns, without columns of the table;
   * null for anything else.
   */
  public static @Nullable TextSearchRel withoutColumns(RelNode rel) {
    return switch (rel) {
      case TextSearchRel search ->
          new TextSearchRel(search.getCluster(), search.rows.withColumns(List.of()), search.best);
      case Project project when !project.containsOver() -> withoutColumns(project.getInput());
      default -> null;
    };
  }

  @Override
  protected RelDataType deriveRowType() {
    RelDataTypeFactory types = getCluster().getTypeFactory();
    return types
        .builder()
        .addAll(SegmentScan.rowType(types, path).getFieldList())
        .add(
            "$score",
            rows.score() instanceof RexNode score
                ? score.getType()
                : types.createSqlType(SqlTypeName.DOUBLE))
        .uniquify()
        .build();
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    double matching =
        Math.max(1, MATCHING_SHARE * new SegmentScan(getCluster(), path).estimateRowCount(query));
    return best != null && best.limit() instanceof RexLiteral literal
        ? Objects.requireNonNull(literal.getValueAs(BigDecimal.class)).doubleValue()
        : best == null ? matching : Math.min(10, matching);
  }

  @Override
  public RelOptCost computeSelfCost(RelOptPlanner planner, RelMetadataQuery query) {
    return planner.getCostFactory().makeCost(MATCHING_SHARE * path.optTable().getRowCount(), 0, 0);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("table", path.table().name())
        .item("columns", path.columns())
        .itemIf("filter", path.filter(), path.filter() != null)
        .item("tiers", path.tiers())
        .item("matches", rows.conditions())
        .itemIf("score", rows.score(), rows.score() != null)
        .itemIf("best", best, best != null);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    FilterColumns filterColumns = new FilterColumns(0);
    RexNode filter = filterColumns.filter(path);
    CombinationLowering lowerer =
        new CombinationLowering(new Matches(path, lowering), getCluster());
    MatchCombination combination = lowerer.lower(rows.conditions(), rows.score());
    MatchCombination.Match first = combination.matches().getFirst();
    return new PhysicalPlan.TextSearch(
        path.table(),
        first.index(),
        first.query(),
        combination.isSingle() ? null : combination,
        best == null ? null : lowering.expression(best.limit()),
        best == null || best.offset() == null ? null : lowering.expression(best.offset()),
        !rows.conditions().isEmpty(),
        path.tiers(),
        filterColumns.columns(),
        filter == null ? null : lowering.expression(filter),
        filter == null
            ? PhysicalPlan.FilterAccess.NONE
            : SegmentScan.filterAccess(path, getCluster(), lowering),
        path.columns(),
        lowering.columns(getRowType()),
        lowerer.hasUncoveredMatch()
            ? lowering.notes(this, "scan: the filter implies the predicate of no partial index")
            : lowering.notes(this));
  }
}
