package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.segment.TableIndexes;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.planner.optimizer.join.JoinKeys;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.verification.Rule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Serves an ASOF join of few left rows by a seek for each, in an index on the keys and the time of
 * the right table. With more left rows, the ordinary join runs.
 *
 * <pre>
 * AsofJoin(l.k = r.k, l.at &gt;= r.at)        Apply
 *   l                                 =&gt;     l
 *   Scan(r)                                  Limit(1)
 *                                              IndexScan(r, k = $k, at &lt;= $at, order at DESC)
 * </pre>
 *
 * <p>A tolerance is tested after the limit, so that a row without a partner reads no history.
 */
record AsofLookups(RelLowering lowering, AsofJoin join, AsofLimits limits) {
  /** The {@link PlanCost} of a seek. */
  private static final double SEEK_COST = 5_000;

  /** The ordinary join sorts and hashes each right row. */
  private static final double HOLD_A_ROW = 40;

  /** The plan, or null if no index has that order or the left rows are too many. */
  @Nullable PhysicalPlan lower(Supplier<String> names) {
    if (!(AccessPath.of(join.getRight()) instanceof AccessPath path)
        || !TableIndexes.areOn(path.table(), lowering.context().catalog())
        || lowering.context().catalog().sharding().of(path.table().id()) != null
        || !(limits.moment() instanceof RexInputRef moment)
        || Dependence.isVolatile(join.getRight())
        || !Dependence.readsOnlyItsRow(join.getCondition())
        || !Dependence.readsOnlyItsRow(join.getMatchCondition())) {
      return null;
    }
    String name = names.get();
    RelNode left = join.getLeft();
    double rows = Plans.rows(left);
    List<PlanColumn> columns = lowering.columns(left.getRowType());
    RelNode stored = LoweredRel.workingTable(left, name, columns, rows);
    PhysicalPlan.Apply body = seeks(stored, moment);
    if (!readsKeysInOrder(body.right())) {
      return null;
    }
    PhysicalPlan fallback =
        AsofLowering.whole(lowering, (AsofJoin) Plans.withInput(join, 0, stored));
    double maxRows = Rule.ASOF_LOOKUP.isForced() ? Integer.MAX_VALUE : maxRows(fallback, body);
    return maxRows < rows
        ? null
        : new AdaptivePlan.ParameterizedJoin(
            name,
            PhysicalPlans.converted(lowering.lower(left), columns),
            body,
            fallback,
            (long) maxRows,
            lowering.notes(join));
  }

  /** A condition that is tested before the limit may reject all rows of a key. */
  private double maxRows(PhysicalPlan fallback, PhysicalPlan.Apply body) {
    PlanCost costs = new PlanCost(lowering.context().statistics());
    boolean walks = JoinKeys.of(join).rest().size() > tolerances().size();
    double ofKey = walks ? costs.ofWholeRange(orderedScan(body.right())) : 0;
    return (costs.of(fallback) + HOLD_A_ROW * Plans.rows(join.getRight())) / (SEEK_COST + ofKey);
  }

  /** The conjuncts that the nearest row decides. None of them may guard another one. */
  private List<RexNode> tolerances() {
    List<RexNode> rest = JoinKeys.of(join).rest();
    boolean unguarded =
        rest.stream().allMatch(each -> limits.isLimit(each) || Failure.of(each) == Failure.NEVER);
    return unguarded ? rest.stream().filter(limits::isLimit).toList() : List.of();
  }

  private PhysicalPlan.Apply seeks(RelNode left, RexInputRef moment) {
    RexBuilder builder = join.getCluster().getRexBuilder();
    CorrelationId id = join.getCluster().createCorrel();
    RexNode row = builder.makeCorrel(left.getRowType(), id);
    List<RexNode> values = new ArrayList<>();
    IntStream.range(0, limits.leftWidth())
        .forEach(field -> values.add(builder.makeFieldAccess(row, field)));
    values.addAll(Plans.columns(join.getRight()));
    RexShuttle forOneRow = Rewrites.substituted(values::get);

    List<RexNode> searched = new ArrayList<>(RelOptUtil.conjunctions(join.getCondition()));
    searched.removeAll(tolerances());
    searched.addFirst(join.getMatchCondition());
    RelNode nearest =
        LogicalSort.create(
            Plans.filter(join.getRight(), forOneRow.apply(searched)),
            RelCollations.of(
                new RelFieldCollation(
                    moment.getIndex() - limits.leftWidth(),
                    limits.before()
                        ? RelFieldCollation.Direction.DESCENDING
                        : RelFieldCollation.Direction.ASCENDING)),
            null,
            builder.makeExactLiteral(BigDecimal.ONE));
    RelNode right = Plans.filter(nearest, forOneRow.apply(tolerances()));
    JoinRelType type =
        join.getJoinType() == JoinRelType.LEFT_ASOF ? JoinRelType.LEFT : JoinRelType.INNER;
    return lowering.apply(
        lowering.lower(left),
        LogicalCorrelate.create(
            left, right, List.of(), id, RelOptUtil.correlationColumns(id, right), type),
        each -> lowering.lower(SegmentScans.gather(each)));
  }

  private boolean readsKeysInOrder(PhysicalPlan right) {
    return leafOf(right) instanceof PhysicalPlan.IndexScan scan
        && scan.order() instanceof IndexOrder order
        && order.position() >= JoinKeys.of(join).left().size();
  }

  private static PhysicalPlan.IndexScan orderedScan(PhysicalPlan right) {
    return (PhysicalPlan.IndexScan) leafOf(right);
  }

  private static PhysicalPlan leafOf(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Unary above ? leafOf(above.input()) : plan;
  }
}
