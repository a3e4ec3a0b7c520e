package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * A distance or a text score, as a part of an expression that is monotone in it.
 *
 * @param ascending whether the best rows have the least values of that expression
 */
public record Rank(RexCall call, boolean ascending) {

  /** The rank in an expression, or null. */
  public static @Nullable Rank of(RexNode expression) {
    return Monotone.find(expression, Rank::isCall)
            instanceof Monotone(RexCall call, boolean increasing)
        ? new Rank(call, increasing == isDistance(call))
        : null;
  }

  /** Whether an expression is a distance, an inner product or a text score. */
  public static boolean isCall(RexNode node) {
    return isDistance(node)
        || BuiltinOperator.functionOf(node) == VectorFunction.INNER_PRODUCT
        || BuiltinOperator.functionOf(node) == SearchFunction.MATCH_SCORE;
  }

  private static boolean isDistance(RexNode node) {
    return BuiltinOperator.functionOf(node) instanceof VectorFunction function
        && function.distance() != null;
  }

  /**
   * The rank of a threshold: a condition that holds for the best rows up to some point. Else null.
   */
  public static @Nullable Rank ofThreshold(RexNode condition) {
    boolean less = condition.isA(SqlKind.LESS_THAN) || condition.isA(SqlKind.LESS_THAN_OR_EQUAL);
    if (!less
        && !condition.isA(SqlKind.GREATER_THAN)
        && !condition.isA(SqlKind.GREATER_THAN_OR_EQUAL)) {
      return null;
    }
    List<RexNode> sides = ((RexCall) condition).getOperands();
    for (int side = 0; side < 2; side++) {
      boolean upperBound = less == (side == 0);
      if (RexUtil.isConstant(sides.get(1 - side))
          && of(sides.get(side)) instanceof Rank rank
          && rank.ascending == upperBound) {
        return rank;
      }
    }
    return null;
  }
}
