package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.plan.physical.WindowFunction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * Turns an upper bound of a row number into a limit.
 *
 * <pre>
 * Filter(n &lt;= 40)                                     Filter(n &lt;= 40)
 *   Project(ROW_NUMBER() OVER (ORDER BY a) AS n)   =&gt;    Project(ROW_NUMBER() OVER (ORDER BY a) AS n)
 *     X                                                   Sort(a, fetch 40)
 *                                                           X
 * </pre>
 *
 * <p>For RANK, which also implements WITH TIES, the input is the rows whose leading key is among
 * those of the first 40.
 *
 * <p>It does not fire with partitions or other windows, or for floating-point keys: a limit would
 * make the order of distances approximate.
 */
final class RowNumberLimitRule extends RelOptRule {
  RowNumberLimitRule() {
    super(
        operand(Filter.class, operand(Project.class, operand(RelNode.class, any()))),
        "RowNumberLimitRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    Project project = call.rel(1);
    List<RexOver> windows = Rewrites.windows(project.getProjects());
    if (windows.size() != 1
        || call.rel(2) instanceof Sort
        || (isRank(windows.getFirst()) && !canReadTwice(project.getInput()))
        || !(order(windows.getFirst()) instanceof RelCollation order)) {
      return;
    }
    RexBuilder builder = filter.getCluster().getRexBuilder();
    for (RexNode term :
        RelOptUtil.conjunctions(RexUtil.expandSearch(builder, null, filter.getCondition()))) {
      if (term.isA(Set.of(SqlKind.LESS_THAN, SqlKind.LESS_THAN_OR_EQUAL, SqlKind.EQUALS))
          && ((RexCall) term).getOperands().getFirst() instanceof RexInputRef number
          && project.getProjects().get(number.getIndex()) instanceof RexOver
          && ((RexCall) term).getOperands().getLast() instanceof RexLiteral bound
          && bound.getValue() instanceof BigDecimal last
          && last.signum() > 0
          && last.doubleValue() < Integer.MAX_VALUE) {
        RelNode first =
            LogicalSort.create(
                project.getInput(),
                order,
                null,
                builder.makeExactLiteral(BigDecimal.valueOf(last.longValue())));
        if (isRank(windows.getFirst())) {
          first = withTies(project.getInput(), first, order.getKeys().getFirst());
        }
        call.transformTo(Plans.withInput(filter, 0, Plans.withInput(project, 0, first)));
        return;
      }
    }
  }

  /** The order in which a window numbers all rows, or null. */
  private static @Nullable RelCollation order(RexOver over) {
    if ((WindowOperator.functionOf(over) != WindowFunction.ROW_NUMBER && !isRank(over))
        || !over.getWindow().partitionKeys.isEmpty()
        || over.getWindow().orderKeys.isEmpty()) {
      return null;
    }
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RexFieldCollation key : over.getWindow().orderKeys) {
      if (!(key.left instanceof RexInputRef column)
          || SqlTypeUtil.isApproximateNumeric(column.getType())) {
        return null;
      }
      keys.add(
          new RelFieldCollation(column.getIndex(), key.getDirection(), key.getNullDirection()));
    }
    return RelCollations.of(keys);
  }

  private static boolean isRank(RexOver over) {
    return WindowOperator.functionOf(over) == WindowFunction.RANK;
  }

  /** Whether reading an input twice is cheap and gives the same rows. */
  private static boolean canReadTwice(RelNode input) {
    return AccessPath.of(input) instanceof AccessPath path
        && !path.table().isForeign()
        && Dependence.isRepeatable(input);
  }

  private static RelNode withTies(RelNode all, RelNode first, int key) {
    RexBuilder builder = all.getCluster().getRexBuilder();
    RexInputRef own = builder.makeInputRef(all, key);
    RexNode same =
        builder.makeCall(
            SqlStdOperatorTable.IS_NOT_DISTINCT_FROM,
            own,
            builder.makeInputRef(own.getType(), all.getRowType().getFieldCount() + key));
    return LogicalJoin.create(all, first, List.of(), same, Set.of(), JoinRelType.SEMI);
  }
}
