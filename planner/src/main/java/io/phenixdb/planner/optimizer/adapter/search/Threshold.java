package io.phenixdb.planner.optimizer.adapter.search;

import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * A condition that holds for the values of an operand up to some point, or from some point on, and
 * not for NULL.
 *
 * @param upper whether it holds for the lower values
 */
public record Threshold(RexNode operand, boolean upper) {

  /** The threshold of a part that passes a test, or null if the condition is none. */
  public static @Nullable Threshold of(RexNode condition, Predicate<RexNode> test) {
    boolean less = condition.isA(SqlKind.LESS_THAN) || condition.isA(SqlKind.LESS_THAN_OR_EQUAL);
    if (!less
        && !condition.isA(SqlKind.GREATER_THAN)
        && !condition.isA(SqlKind.GREATER_THAN_OR_EQUAL)) {
      return null;
    }
    RexCall comparison = (RexCall) condition;
    boolean boundIsLast = RexUtil.isConstant(comparison.getOperands().getLast());
    return comparison.getOperands().stream().anyMatch(RexUtil::isConstant)
            && Monotone.findStrict(variableSide(comparison), test) instanceof Monotone function
        ? new Threshold(function.operand(), (less == boundIsLast) == function.increasing())
        : null;
  }

  /** The conjuncts of a condition, with the ranges of ranks as comparisons. */
  public static List<RexNode> conjuncts(@Nullable RexNode condition, RexBuilder builder) {
    return RelOptUtil.conjunctions(condition).stream()
        .map(each ->
            each.isA(SqlKind.SEARCH) && Rank.of(variableSide((RexCall) each)) != null
                ? RexUtil.expandSearch(builder, null, each)
                : each)
        .flatMap(each -> RelOptUtil.conjunctions(each).stream())
        .toList();
  }

  static RexNode variableSide(RexCall comparison) {
    List<RexNode> sides = comparison.getOperands();
    return RexUtil.isConstant(sides.getLast()) ? sides.getFirst() : sides.getLast();
  }
}
