package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.rel.LateralRel;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.optimizer.adapter.pgm.PathSource;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * A lateral join that is not decorrelated yet, because an index answers its right side for one row,
 * or because its left rows must be stored first. Whether it runs row by row is decided when the
 * number of left rows is known. Immutable.
 */
public final class PerRowJoin extends SingleRel implements LateralRel {
  private static final double MIN_TABLE_ROWS = 1_000;

  /**
   * For this many left rows, a few lookups each cost less than the joins of a decorrelated plan.
   */
  private static final double FEW_ROWS = 50;

  /** The {@link PlanCost} of a right side that counts as a few lookups. */
  private static final double LOW_COST = 200_000;

  private final Correlate original;

  /** The input columns of the original's required columns. */
  private final List<Integer> arguments;

  private PerRowJoin(RelNode left, Correlate original, List<Integer> arguments) {
    super(left.getCluster(), left.getCluster().traitSetOf(Convention.NONE), left);
    this.original = original;
    this.arguments = arguments;
  }

  /** A plan with such joins in the place of the lateral joins that gain from them. */
  static RelNode extracted(RelNode plan, PlanLowering lowering) {
    return extracted(plan, false, lowering);
  }

  private static RelNode extracted(RelNode rel, boolean onPage, PlanLowering lowering) {
    boolean inputOnPage =
        rel instanceof Sort sort
            ? isPage(sort)
            : onPage && (rel instanceof Project || rel instanceof Correlate);
    List<RelNode> inputs = new ArrayList<>();
    for (RelNode input : rel.getInputs()) {
      inputs.add(extracted(input, inputOnPage && inputs.isEmpty(), lowering));
    }
    RelNode copy = inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
    return copy instanceof Correlate join && of(join, onPage, lowering) instanceof PerRowJoin perRow
        ? perRow
        : copy;
  }

  /** Whether a sort returns few rows, as far as is known. */
  static boolean isPage(Sort sort) {
    return sort.fetch != null
        && !(sort.fetch instanceof RexLiteral rows
            && rows.getValue() instanceof Number count
            && count.doubleValue() > FEW_ROWS);
  }

  private static @Nullable PerRowJoin of(Correlate join, boolean onPage, PlanLowering lowering) {
    List<Integer> arguments =
        RelOptUtil.correlationColumns(join.getCorrelationId(), join.getRight()).asList();
    // A join over a lowered part is the fallback of such a join.
    if (join.getLeft() instanceof LoweredRel
        || arguments.isEmpty()
        || Plans.any(join.getLeft(), WorkingTable::isOnDemand)
        || Dependence.readsOuterRow(join)
        || Dependence.isVolatile(join.getRight())) {
      return null;
    }
    // No later sort restores the order of volatile rows, and the joins of a fallback would lose it.
    if (RowOrder.isSorted(join.getLeft()) && Dependence.isVolatile(join.getLeft())) {
      return null;
    }
    PerRowJoin candidate = new PerRowJoin(join.getLeft(), join, arguments);
    if (Decorrelation.needsStoredLeft(join)
        || readsOnlyItsPath(join)
        || Rule.PER_ROW_JOIN.isForced()) {
      return candidate;
    }
    if (tables(join.getRight())
        .noneMatch(path -> path.optTable().getRowCount() >= MIN_TABLE_ROWS)) {
      return null;
    }
    PlanningContext context = lowering.context();
    boolean few =
        (Plans.has(join.getRight(), Aggregate.class)
                || (PathSource.isIn(join.getRight()) && !Decorrelation.givesInnerJoins(join)))
            && tables(join.getRight())
                .allMatch(path -> context.catalog().sharding().of(path.table().id()) == null)
            && (onPage || Plans.rows(SegmentScans.gather(join.getLeft())) <= FEW_ROWS);
    if (!(few || mayStopEarly(join.getRight()))) {
      return null;
    }
    PhysicalPlan right =
        lowering.plan(
            withoutNested(
                candidate.right((column, type) -> new RexDynamicParam(type, -1 - column))));
    boolean gains =
        stopsEarly(right) || (few && new PlanCost(context.statistics()).of(right) <= LOW_COST);
    return gains && isAllowed(right, context) ? candidate : null;
  }

  /** A right side without tables is cheaper to repeat than the search for paths on the left. */
  private static boolean readsOnlyItsPath(Correlate join) {
    return PathSource.isIn(join.getLeft())
        && Plans.has(join.getRight(), Aggregate.class)
        && !Plans.has(join.getRight(), TableScan.class)
        && !Plans.has(join.getRight(), TableFunctionScan.class);
  }

  /** With NULL for nested subqueries: planning them at each level would take exponential time. */
  private static RelNode withoutNested(RelNode plan) {
    return Rewrites.bottomUp(
        plan,
        rel ->
            rel instanceof Correlate join && join.getJoinType() == JoinRelType.LEFT
                ? LogicalJoin.create(
                    join.getLeft(),
                    LogicalValues.createEmpty(join.getCluster(), join.getRight().getRowType()),
                    List.of(),
                    join.getCluster().getRexBuilder().makeLiteral(true),
                    Set.of(),
                    JoinRelType.LEFT)
                : rel);
  }

  private static boolean mayStopEarly(RelNode rel) {
    return (rel instanceof Sort sort && sort.fetch != null)
        || (rel instanceof Aggregate aggregate
            && aggregate.getAggCallList().stream()
                .anyMatch(call ->
                    call.getAggregation().getKind() == SqlKind.MIN
                        || call.getAggregation().getKind() == SqlKind.MAX))
        || rel.getInputs().stream().anyMatch(PerRowJoin::mayStopEarly);
  }

  private static boolean stopsEarly(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.IndexScan scan
            && scan.order() != null
            && (!scan.alternatives().isEmpty() || scan.scan().filter() == null))
        || (plan instanceof PhysicalPlan.FilteredSearch search && search.limit() != null)
        || plan.inputs().stream().anyMatch(PerRowJoin::stopsEarly);
  }

  /** Whether a plan scans no large table, and is as exact as the session demands. */
  public static boolean isAllowed(PhysicalPlan plan, PlanningContext context) {
    return switch (plan) {
          case PhysicalPlan.SegmentScan scan ->
              context.statistics().rows(scan.table().id()) < MIN_TABLE_ROWS;
          case PhysicalPlan.VectorSearch search ->
              search.index() != null && !context.keepsNestedSearchesExact();
          case PhysicalPlan.ForeignScan _,
              PhysicalPlan.FileScan _,
              PhysicalPlan.SystemScan _,
              PhysicalPlan.GraphAlgorithm _ ->
              false;
          default -> plan.inputs().stream().allMatch(input -> isAllowed(input, context));
        }
        && SubqueryPlans.of(plan).isEmpty();
  }

  private static Stream<AccessPath> tables(RelNode rel) {
    return AccessPath.of(rel) instanceof AccessPath path
        ? Stream.of(path)
        : rel.getInputs().stream().flatMap(PerRowJoin::tables);
  }

  @Override
  public JoinRelType getJoinType() {
    return original.getJoinType();
  }

  @Override
  public RelNode right() {
    return original.getRight();
  }

  /** The input columns that the right side reads. */
  List<Integer> arguments() {
    return arguments;
  }

  /** The join over an input with other positions of those columns. */
  PerRowJoin over(RelNode left, List<Integer> positions) {
    return new PerRowJoin(left, original, positions);
  }

  /** The same as an ordinary lateral join over an equivalent input. */
  public Correlate asCorrelate(RelNode left) {
    RexBuilder builder = getCluster().getRexBuilder();
    CorrelationId id = getCluster().createCorrel();
    RexNode row = builder.makeCorrel(left.getRowType(), id);
    return LogicalCorrelate.create(
        left,
        right((column, _) -> builder.makeFieldAccess(row, column)),
        List.of(),
        id,
        ImmutableBitSet.of(arguments),
        original.getJoinType());
  }

  /** The right side with an expression for each input column that it reads. */
  private RelNode right(BiFunction<Integer, RelDataType, RexNode> value) {
    ImmutableBitSet required =
        RelOptUtil.correlationColumns(original.getCorrelationId(), original.getRight());
    return Rewrites.everywhere(
        original.getRight(),
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable row
                    && row.id.equals(original.getCorrelationId())
                ? value.apply(
                    arguments.get(required.indexOf(access.getField().getIndex())), access.getType())
                : access;
          }
        });
  }

  @Override
  protected RelDataType deriveRowType() {
    List<RelDataTypeField> all = original.getRowType().getFieldList();
    return getCluster()
        .getTypeFactory()
        .builder()
        .addAll(input.getRowType().getFieldList())
        .addAll(all.subList(original.getLeft().getRowType().getFieldCount(), all.size()))
        .uniquify()
        .build();
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return over(inputs.getFirst(), arguments);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("join", original.getId()).item("arguments", arguments);
  }
}
