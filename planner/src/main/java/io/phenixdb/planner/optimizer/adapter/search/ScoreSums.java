package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes weighted sums of text scores, such as {@code 3 * MATCH (title) ... + MATCH (body)
 * ...}. A weight is the same for all rows. Stateless.
 */
public final class ScoreSums {
  private ScoreSums() {}

  /** A score that is multiplied or divided by a weight. */
  public record Weighted(RexNode score, RexNode weight, boolean divides) {}

  /** Whether an expression adds two scores, each of which may be weighted or a sum itself. */
  public static boolean isSum(RexNode node) {
    return BuiltinOperator.functionOf(node) == ArithmeticOperator.ADD
        && ((RexCall) node).getOperands().stream().allMatch(ScoreSums::isScore);
  }

  private static boolean isScore(RexNode node) {
    return BuiltinOperator.functionOf(node) == SearchFunction.MATCH_SCORE
        || isSum(node)
        || weighted(node) != null;
  }

  /** The parts of a weighted score, or null. */
  public static @Nullable Weighted weighted(RexNode node) {
    boolean divides = BuiltinOperator.functionOf(node) == ArithmeticOperator.DIVIDE;
    if (!divides && BuiltinOperator.functionOf(node) != ArithmeticOperator.MULTIPLY) {
      return null;
    }
    RexNode left = ((RexCall) node).getOperands().getFirst();
    RexNode right = ((RexCall) node).getOperands().getLast();
    if (isWeight(right) && isScore(left)) {
      return new Weighted(left, right, divides);
    }
    return !divides && isWeight(left) && isScore(right) ? new Weighted(right, left, false) : null;
  }

  private static boolean isWeight(RexNode node) {
    return node.getType().getSqlTypeName() == SqlTypeName.DOUBLE && RexUtil.isConstant(node);
  }
}
