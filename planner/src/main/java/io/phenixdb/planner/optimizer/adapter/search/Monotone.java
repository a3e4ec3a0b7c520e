package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.index.vector.Distance;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * One step into an expression that never reverses the order of its operand, or always does. It may
 * give different operands the same value.
 */
public record Monotone(RexNode operand, boolean increasing) {

  /** The step into an expression, or null. {@code x + 0} has none: it asks for an exact sort. */
  public static @Nullable Monotone of(RexNode node) {
    if (!(node instanceof RexCall call) || call.getOperands().isEmpty() || !isNumber(call)) {
      return null;
    }
    RexNode first = call.getOperands().getFirst();
    RexNode last = call.getOperands().getLast();
    return switch (BuiltinOperator.functionOf(call)) {
      case ArithmeticOperator.ADD ->
          sign(last) != 0
              ? new Monotone(first, true)
              : sign(first) != 0 ? new Monotone(last, true) : null;
      case ArithmeticOperator.SUBTRACT ->
          sign(last) != 0
              ? new Monotone(first, true)
              : RexUtil.isConstant(first) ? new Monotone(last, false) : null;
      case ArithmeticOperator.MULTIPLY ->
          sign(last) != 0 ? scaled(first, sign(last)) : scaled(last, sign(first));
      case ArithmeticOperator.DIVIDE ->
          sign(last) != 0
              ? scaled(first, sign(last))
              : isPositive(last) ? scaled(last, -sign(first)) : null;
      case ArithmeticOperator.NEGATE -> new Monotone(first, false);
      case MathFunction.SQRT, MathFunction.EXP -> new Monotone(first, true);
      case null, default ->
          (call.isA(SqlKind.CAST)
                      || (call.getOperator() instanceof ConversionOperator conversion
                          && !conversion.safe()))
                  && isNumber(first)
              ? new Monotone(first, true)
              : null;
    };
  }

  /** The outermost part of an expression that passes a test and that it is monotone in; or null. */
  public static @Nullable Monotone find(RexNode node, Predicate<RexNode> test) {
    if (test.test(node)) {
      return new Monotone(node, true);
    }
    return of(node) instanceof Monotone step && find(step.operand, test) instanceof Monotone rest
        ? new Monotone(rest.operand, rest.increasing == step.increasing)
        : null;
  }

  private static @Nullable Monotone scaled(RexNode operand, int sign) {
    return sign == 0 ? null : new Monotone(operand, sign > 0);
  }

  private static boolean isNumber(RexNode node) {
    DataType type = TypeMapping.expressionType(node.getType());
    return type.isNumeric() || type.is(ExtendedKind.NUMERIC);
  }

  /** The sign of a literal number; 0 for anything else. */
  private static int sign(RexNode node) {
    return node instanceof RexLiteral literal && literal.getValue() instanceof Number number
        ? (int) Math.signum(number.doubleValue())
        : 0;
  }

  /** Whether an expression is a positive number plus a distance that cannot be negative. */
  private static boolean isPositive(RexNode node) {
    return BuiltinOperator.functionOf(node) == ArithmeticOperator.ADD
        && ((RexCall) node).getOperands().stream().anyMatch(term -> sign(term) > 0)
        && ((RexCall) node)
            .getOperands().stream()
                .anyMatch(term ->
                    BuiltinOperator.functionOf(term) instanceof VectorFunction function
                        && function.distance() instanceof Distance distance
                        && distance != Distance.DOT);
  }
}
