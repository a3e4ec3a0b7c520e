package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.FilterColumns;
import io.phenixdb.planner.optimizer.adapter.segment.PartialSearchIndexes;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.NullOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.vector.Distance;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCost;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * For each input row the nearest rows of a table to a vector. Output: the input's columns, then
 * those of the access path.
 */
public final class VectorSearchRel extends SingleRel implements PhenixRel {
  private final AccessPath path;
  private final Search search;

  /** If not null, the distance is one more column. */
  private final @Nullable NullOrder ranked;

  /**
   * What is searched.
   *
   * @param index or null for an exact scan
   * @param vectorColumn ordinal in the table
   * @param query over the input's columns
   * @param limit rows for each input row, null for a range search
   * @param offset rows wanted beyond the limit, or null
   * @param radius largest distance, null for a search of the nearest
   * @param outer whether an input row without neighbours comes out once, with NULLs
   * @param joinCondition over input columns then the path's output columns, or null
   * @param remark why the index is used or not
   */
  public record Search(
      @Nullable VectorIndexDefinition index,
      int vectorColumn,
      Distance distance,
      RexNode query,
      @Nullable RexNode limit,
      @Nullable RexNode offset,
      @Nullable RexNode radius,
      boolean radiusInclusive,
      boolean outer,
      @Nullable RexNode joinCondition,
      String remark) {}

  /** A search for each row of {@code input}. */
  public VectorSearchRel(RelOptCluster cluster, RelNode input, AccessPath path, Search search) {
    this(cluster, input, path, search, null);
  }

  VectorSearchRel(
      RelOptCluster cluster,
      RelNode input,
      AccessPath path,
      Search search,
      @Nullable NullOrder ranked) {
    super(cluster, cluster.traitSetOf(Convention.NONE), input);
    this.path = path;
    this.search = search;
    this.ranked = ranked;
  }

  /**
   * The same with some of the table's columns; null where a condition reads them.
   *
   * @param places of the columns among those of the access path
   */
  @Nullable VectorSearchRel withColumns(List<Integer> places) {
    return search.joinCondition() == null && ranked == null
        ? new VectorSearchRel(getCluster(), getInput(), path.withColumns(places), search)
        : null;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new VectorSearchRel(getCluster(), inputs.get(0), path, search, ranked);
  }

  @Override
  protected RelDataType deriveRowType() {
    RelDataTypeFactory types = getCluster().getTypeFactory();
    RelDataTypeFactory.Builder fields =
        types
            .builder()
            .addAll(getInput().getRowType().getFieldList())
            .addAll(
                search.outer()
                    ? nullable(types, SegmentScan.rowType(types, path)).getFieldList()
                    : SegmentScan.rowType(types, path).getFieldList());
    if (ranked != null) {
      fields.add("$distance", SqlTypeName.DOUBLE).nullable(true);
    }
    return fields.uniquify().build();
  }

  private static RelDataType nullable(RelDataTypeFactory types, RelDataType row) {
    RelDataTypeFactory.Builder builder = types.builder();
    for (RelDataTypeField field : row.getFieldList()) {
      builder.add(field.getName(), types.createTypeWithNullability(field.getType(), true));
    }
    return builder.build();
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    double each =
        search.limit() instanceof RexLiteral literal
            ? Objects.requireNonNull(literal.getValueAs(BigDecimal.class)).doubleValue()
            : search.limit() == null ? Math.max(1, path.optTable().getRowCount() * 0.01) : 10;
    return query.getRowCount(getInput()) * each;
  }

  @Override
  public RelOptCost computeSelfCost(RelOptPlanner planner, RelMetadataQuery query) {
    double rows = path.optTable().getRowCount();
    double scanned = search.index() == null ? rows : 50 * Math.sqrt(rows);
    return planner.getCostFactory().makeCost(query.getRowCount(getInput()) * scanned, 0, 0);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("table", path.table().name())
        .item("columns", path.columns())
        .itemIf("filter", path.filter(), path.filter() != null)
        .item("tiers", path.tiers())
        .item("search", search)
        .itemIf("ranked", ranked, ranked != null);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    int inputWidth = getInput().getRowType().getFieldCount();
    FilterColumns filterColumns = new FilterColumns(inputWidth);
    List<RexNode> conditions = new ArrayList<>();
    RexNode own = filterColumns.filter(path);
    if (own != null) {
      conditions.add(own);
    }
    if (search.joinCondition() != null) {
      conditions.add(
          search
              .joinCondition()
              .accept(
                  Rewrites.columns(reference -> {
                    int index = reference.getIndex();
                    return index < inputWidth
                        ? reference
                        : filterColumns.reference(
                            path.columns().get(index - inputWidth), reference.getType());
                  })));
    }
    Expression filter =
        conditions.isEmpty()
            ? null
            : lowering.expression(
                RexUtil.composeConjunction(getCluster().getRexBuilder(), conditions));
    PartialSearchIndexes partial = new PartialSearchIndexes(path, lowering);
    VectorIndexDefinition index = index(partial, lowering.context().catalog());
    PhysicalPlan.FilterAccess access =
        index == null || path.filter() == null
            ? PhysicalPlan.FilterAccess.NONE
            : search.joinCondition() != null
                ? new PhysicalPlan.FilterAccess(List.of(), null, partial.keyConjuncts())
                : SegmentScan.filterAccess(path, getCluster(), lowering);
    return new PhysicalPlan.VectorSearch(
        lowering.lower(getInput()),
        path.table(),
        index,
        search.vectorColumn(),
        search.distance(),
        queryVector(lowering),
        search.limit() == null ? null : lowering.expression(search.limit()),
        search.offset() == null ? null : lowering.expression(search.offset()),
        search.radius() == null ? null : lowering.expression(search.radius()),
        search.radiusInclusive(),
        search.outer(),
        lowering.accuracyPercent(),
        path.tiers(),
        filterColumns.columns(),
        filter,
        access,
        path.columns(),
        ranked,
        lowering.columns(getRowType()),
        lowering.notes(this, remarks(index, access)));
  }

  /** The rules have found some index of the column. The filter decides among partial ones. */
  private @Nullable VectorIndexDefinition index(PartialSearchIndexes partial, Catalog catalog) {
    VectorIndexDefinition found = search.index();
    if (found == null || ranked != null) {
      return found;
    }
    return partial.choose(
        catalog.vectorIndexesOf(path.table().id()).stream()
            .filter(each ->
                each.column() == found.column()
                    && DistanceExpression.haveOneOrder(each.distance(), found.distance()))
            .toList());
  }

  private String remark(@Nullable VectorIndexDefinition index) {
    if (index == null) {
      return search.index() == null
          ? search.remark()
          : "exact: the filter implies the predicate of no partial index";
    }
    return "%s orders %s by %s"
        .formatted(
            index.predicate() == null ? "index " + index.name().name() : "a partial index",
            path.table().columns().get(index.column()).title(),
            search.distance());
  }

  private String[] remarks(
      @Nullable VectorIndexDefinition index, PhysicalPlan.FilterAccess access) {
    PhysicalPlan lookup = access.lookup();
    return lookup == null
        ? new String[] {remark(index)}
        : new String[] {
          remark(index),
          "rows that pass are found "
              + lookup.notes().remarks().stream().findFirst().orElse("by an index scan")
        };
  }

  /** The query, read as a vector of the column's type where it is text. */
  private Expression queryVector(PlanLowering lowering) {
    Expression query = lowering.expression(search.query());
    return query.type().kind() == TypeKind.VECTOR
        ? query
        : new Expression.Cast(
            query,
            TypeMapping.besideVector(path.table().columns().get(search.vectorColumn()).type()),
            false);
  }
}
