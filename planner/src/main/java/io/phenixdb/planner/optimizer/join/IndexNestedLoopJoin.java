package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.segment.TableIndexes;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.Catalog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Joins few rows to a large table by reading the table once for each of them, with the join
 * condition as its filter. So a join can use every index that a filter can: ranges, intervals,
 * terms, expressions, partial indexes and their unions.
 *
 * <pre>
 * Join(t.a &amp;&amp; w.b)          Apply
 *   w                  =&gt;       w
 *   Scan(t)                     IndexScan(t, a &amp;&amp; $b)
 * </pre>
 *
 * @param side the input that has few rows
 */
record IndexNestedLoopJoin(PlanLowering lowering, Join join, int side) {
  /** The {@link PlanCost} of starting an index scan. */
  static final double RUN_COST = 3_000;

  /** The table must have this many times the rows of the other side. */
  private static final double MIN_SIZE_RATIO = 200;

  /** Whether the other side is a large table with indexes on this node. */
  boolean isPossible() {
    Catalog catalog = lowering.context().catalog();
    return (side == 0 || join.getJoinType() != JoinRelType.SEMI)
        && AccessPath.of(table()) instanceof AccessPath path
        && (Rule.INDEX_NESTED_LOOP_JOIN.isForced()
            || path.optTable().getRowCount()
                >= Math.max(
                    KeyPushdown.MIN_TABLE_ROWS, MIN_SIZE_RATIO * Plans.rows(join.getInput(side))))
        && TableIndexes.areOn(path.table(), catalog)
        && catalog.sharding().of(path.table().id()) == null
        && RexUtil.isDeterministic(join.getCondition())
        && !Dependence.isVolatile(inner());
  }

  private RelNode inner() {
    return join.getInput(1 - side);
  }

  private RelNode table() {
    return inner() instanceof Project project && !project.containsOver()
        ? project.getInput()
        : inner();
  }

  /** The join with the few rows on the left, or null if no index serves its condition. */
  PhysicalPlan.@Nullable Apply lower() {
    RelNode outer = join.getInput(side);
    CorrelationId row = join.getCluster().createCorrel();
    JoinRelType type =
        join.getJoinType() == JoinRelType.RIGHT ? JoinRelType.LEFT : join.getJoinType();
    RelNode filtered = filtered(row);
    PhysicalPlan.Apply apply =
        lowering.apply(
            lowering.lower(outer),
            LogicalCorrelate.create(
                outer,
                filtered,
                List.of(),
                row,
                RelOptUtil.correlationColumns(row, filtered),
                type),
            right -> lowering.lower(SegmentScans.gather(right)));
    return accesses(lowering.lower(table())).containsAll(accesses(apply.right())) ? null : apply;
  }

  /** The inner side for one outer row. */
  private RelNode filtered(CorrelationId id) {
    RexBuilder builder = join.getCluster().getRexBuilder();
    RexNode row = builder.makeCorrel(join.getInput(side).getRowType(), id);
    boolean projected = !inner().equals(table());
    List<RexNode> values =
        projected ? new ArrayList<>(((Project) inner()).getProjects()) : Plans.columns(table());
    values.addAll(
        side == 0 ? 0 : values.size(),
        IntStream.range(0, row.getType().getFieldCount())
            .mapToObj(field -> builder.makeFieldAccess(row, field))
            .toList());
    RelNode rows =
        Plans.filter(
            table(), List.of(join.getCondition().accept(Rewrites.substituted(values::get))));
    return projected ? Plans.withInput(inner(), 0, rows) : rows;
  }

  /** What the plan of one table searches its indexes for. */
  private static List<?> accesses(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.IndexScan scan -> scan.alternatives();
      case PhysicalPlan.KeyLookup lookup -> lookup.keyValues();
      case PhysicalPlan.KeyLookupJoin list -> list.inputs();
      case PhysicalPlan.Unary above -> accesses(above.input());
      default -> List.of();
    };
  }
}
