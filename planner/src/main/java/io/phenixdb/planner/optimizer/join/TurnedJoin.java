package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Joins of a large left table with few right rows, the other way round, so that the few rows look
 * up what they need:
 *
 * <pre>
 * SemiJoin(id = x)            Project(l's columns)
 *   l                  =&gt;       KeyLookupJoin(l.id = x)
 *   r                             Aggregate(x)
 *                                   r
 * </pre>
 *
 * An inner join needs no distinct values.
 */
final class TurnedJoin {
  private TurnedJoin() {}

  /**
   * The join with lookups into its left side, or null when they are not possible or not worth it.
   */
  static @Nullable PhysicalPlan lower(PlanLowering lowering, Join join) {
    return Rule.TURNED_JOIN.attempt(() -> byLookups(lowering, join));
  }

  private static @Nullable PhysicalPlan byLookups(PlanLowering lowering, Join join) {
    if (AccessPath.of(join.getLeft()) == null) {
      return null;
    }
    Join turned =
        switch (join.getJoinType()) {
          case INNER -> turned(join);
          case SEMI -> ofDistinctValues(join);
          default -> null;
        };
    PhysicalPlan lookups = turned == null ? null : LookupJoin.lower(lowering, turned);
    if (turned == null || lookups == null) {
      return null;
    }
    return withLeftFirst(lowering, join, lookups, turned.getLeft().getRowType().getFieldCount());
  }

  /**
   * Restores the column order of a join whose plan has this many columns before its left side's.
   */
  static PhysicalPlan withLeftFirst(
      PlanLowering lowering, Join join, PhysicalPlan turned, int inputWidth) {
    List<PlanColumn> columns = lowering.columns(join.getRowType());
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    List<Integer> positions = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      positions.add(i < leftWidth ? inputWidth + i : i - leftWidth);
    }
    return PhysicalPlans.picked(turned, positions, columns);
  }

  /** An inner join with its sides exchanged, and its columns as they were. */
  static RelNode equivalent(Join join) {
    Join turned = turned(join);
    List<RexNode> columns = Plans.columns(turned);
    Collections.rotate(columns, join.getLeft().getRowType().getFieldCount());
    return Plans.projectAs(turned, columns, join);
  }

  private static Join turned(Join join) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    int rightWidth = join.getRight().getRowType().getFieldCount();
    return LogicalJoin.create(
        join.getRight(),
        join.getLeft(),
        join.getHints(),
        join.getCondition().accept(Rewrites.swapped(leftWidth, rightWidth)),
        Set.of(),
        JoinRelType.INNER);
  }

  /** The distinct values of the right side joined to the left one; null with other conditions. */
  private static @Nullable Join ofDistinctValues(Join join) {
    JoinKeys keys = JoinKeys.of(join);
    int count = keys.left().size();
    if (count == 0 || !keys.rest().isEmpty()) {
      return null;
    }
    RexBuilder builder = join.getCluster().getRexBuilder();
    RelNode values = Plans.project(join.getRight(), keys.right(), null);
    boolean unique = OperatorFacts.of(values).isUnique(ImmutableBitSet.range(count).asList());
    RelNode distinct =
        unique
            ? values
            : LogicalAggregate.create(
                values, List.of(), ImmutableBitSet.range(count), null, List.of());
    List<RexNode> equalities = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      equalities.add(
          builder.makeCall(
              keys.nullSafe().get(i)
                  ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM
                  : SqlStdOperatorTable.EQUALS,
              builder.makeInputRef(distinct, i),
              RexUtil.shift(keys.left().get(i), count)));
    }
    return LogicalJoin.create(
        distinct,
        join.getLeft(),
        join.getHints(),
        RexUtil.composeConjunction(builder, equalities),
        Set.of(),
        JoinRelType.INNER);
  }
}
