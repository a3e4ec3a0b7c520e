package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.storage.index.vector.Distance;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * A distance between two vector expressions, recognised in whatever form orders rows as the
 * distance does: the call itself, a call under a cast, a distance plus or times a positive number,
 * and the negated inner product. Adding 0 asks for an exact sort.
 *
 * @param exact whether the expression is the distance itself, so that a bound on one is a bound on
 *     the other
 */
record DistanceExpression(Distance distance, RexNode left, RexNode right, boolean exact) {

  /** The distance in an expression that grows with it, or null. */
  static @Nullable DistanceExpression of(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return null;
    }
    List<RexNode> operands = call.getOperands();
    return switch (BuiltinOperator.functionOf(call)) {
      case VectorFunction function when function.distance() instanceof Distance distance ->
          new DistanceExpression(distance, operands.get(0), operands.get(1), true);
      case ArithmeticOperator.ADD -> scaled(operands, false);
      case ArithmeticOperator.MULTIPLY -> scaled(operands, true);
      case ArithmeticOperator.SUBTRACT ->
          operands.get(1) instanceof RexLiteral
              ? inexact(of(operands.get(0)))
              : operands.get(0) instanceof RexLiteral ? innerProduct(operands.get(1)) : null;
      case ArithmeticOperator.NEGATE -> innerProduct(operands.get(0));
      case MathFunction.SQRT -> inexact(of(operands.get(0)));
      case null, default ->
          ConversionOperator.isConversion(call) && SqlTypeUtil.isNumeric(call.getType())
              ? inexact(of(operands.get(0)))
              : null;
    };
  }

  static @Nullable DistanceExpression innerProduct(RexNode node) {
    return BuiltinOperator.functionOf(node) == VectorFunction.INNER_PRODUCT
        ? new DistanceExpression(
            Distance.DOT,
            ((RexCall) node).getOperands().get(0),
            ((RexCall) node).getOperands().get(1),
            false)
        : null;
  }

  private static @Nullable DistanceExpression scaled(List<RexNode> operands, boolean positive) {
    for (int i = 0; i < 2; i++) {
      if (operands.get(i) instanceof RexLiteral literal
          && literal.getValue() instanceof Number value
          && (positive ? value.doubleValue() > 0 : value.doubleValue() != 0)) {
        return inexact(of(operands.get(1 - i)));
      }
    }
    return null;
  }

  private static @Nullable DistanceExpression inexact(@Nullable DistanceExpression inner) {
    return inner == null
        ? null
        : new DistanceExpression(inner.distance, inner.left, inner.right, false);
  }

  /** Whether an index over {@code indexed} gives the order of this distance. */
  boolean orderedBy(Distance indexed) {
    return haveOneOrder(indexed, distance);
  }

  static boolean haveOneOrder(Distance one, Distance other) {
    return family(one) == family(other);
  }

  private static Distance family(Distance distance) {
    return switch (distance) {
      case EUCLIDEAN_SQUARED -> Distance.EUCLIDEAN;
      case ANGULAR -> Distance.COSINE;
      default -> distance;
    };
  }
}
