package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * A distance or a text score, as a part of an expression that is monotone in it.
 *
 * @param ascending whether the best rows have the least values of that expression
 * @param ofNull what that expression gives for a row without a rank
 */
public record Rank(RexCall call, boolean ascending, Monotone.OfNull ofNull) {

  /** The rank in an expression, or null. */
  public static @Nullable Rank of(RexNode expression) {
    return Monotone.find(expression, Rank::isCall)
            instanceof Monotone(RexCall call, boolean increasing, Monotone.OfNull ofNull)
        ? new Rank(call, increasing == isDistance(call), ofNull)
        : null;
  }

  /**
   * Whether an expression is a distance, an inner product, a text score or a sum of those scores.
   */
  public static boolean isCall(RexNode node) {
    return isDistance(node)
        || BuiltinOperator.functionOf(node) == VectorFunction.INNER_PRODUCT
        || BuiltinOperator.functionOf(node) == SearchFunction.MATCH_SCORE
        || ScoreSums.isSum(node);
  }

  /** Whether an expression is the distance of two vectors. */
  public static boolean isDistance(RexNode node) {
    return BuiltinOperator.functionOf(node) instanceof VectorFunction function
        && function.distance() != null;
  }

  /**
   * The rank of a threshold: a condition that holds for the best rows up to some point. Else null.
   */
  public static @Nullable Rank ofThreshold(RexNode condition) {
    return Threshold.of(condition, Rank::isCall) instanceof Threshold(RexCall call, boolean upper)
            && upper == isDistance(call)
        ? of(Threshold.variableSide((RexCall) condition))
        : null;
  }

  /** Whether the rows without a rank come first when the best rows do. */
  public boolean unrankedFirst(boolean nullsFirst) {
    return switch (ofNull) {
      case NULL -> nullsFirst;
      case LOWEST -> ascending;
      case HIGHEST -> !ascending;
    };
  }
}
