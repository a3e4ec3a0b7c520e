package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.index.vector.Distance;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * An expression that never reverses the order of an operand, or always does. It may give different
 * operands the same value.
 *
 * @param ofNull what it gives if the operand is NULL
 */
public record Monotone(RexNode operand, boolean increasing, OfNull ofNull) {

  /** NULL, or the lowest or highest value of an expression. GREATEST and LEAST ignore NULL. */
  public enum OfNull {
    NULL,
    LOWEST,
    HIGHEST
  }

  private Monotone(RexNode operand, boolean increasing) {
    this(operand, increasing, OfNull.NULL);
  }

  /** The outermost part of an expression that passes a test and that it is monotone in; or null. */
  public static @Nullable Monotone find(RexNode node, Predicate<RexNode> test) {
    if (test.test(node)) {
      return new Monotone(node, true);
    }
    return step(node) instanceof Monotone step && find(step.operand, test) instanceof Monotone inner
        ? step.after(inner)
        : null;
  }

  /** As {@link #find}, if the expression is NULL whenever that part is. */
  public static @Nullable Monotone findStrict(RexNode node, Predicate<RexNode> test) {
    return find(node, test) instanceof Monotone found && found.ofNull == OfNull.NULL ? found : null;
  }

  private Monotone after(Monotone inner) {
    return new Monotone(
        inner.operand,
        inner.increasing == increasing,
        switch (inner.ofNull) {
          case NULL -> ofNull;
          case LOWEST -> increasing ? OfNull.LOWEST : OfNull.HIGHEST;
          case HIGHEST -> increasing ? OfNull.HIGHEST : OfNull.LOWEST;
        });
  }

  /** A call of one variable operand, or null. {@code x + 0} asks for an exact sort. */
  private static @Nullable Monotone step(RexNode node) {
    if (!(node instanceof RexCall call)
        || call.getOperands().isEmpty()
        || call.operandCount() > 2
        || !isNumber(call)) {
      return null;
    }
    RexNode first = call.getOperands().getFirst();
    RexNode last = call.getOperands().getLast();
    boolean isFirst = call.operandCount() == 1 || RexUtil.isConstant(last);
    RexNode operand = isFirst ? first : last;
    if (!isNumber(operand) || !(isFirst || RexUtil.isConstant(first))) {
      return null;
    }
    int other = sign(isFirst ? last : first);
    return switch (BuiltinOperator.functionOf(call)) {
      case ArithmeticOperator.ADD, NumericFunction.NUMERIC_ADD -> scaled(operand, Math.abs(other));
      case ArithmeticOperator.SUBTRACT, NumericFunction.NUMERIC_SUBTRACT ->
          scaled(operand, isFirst ? Math.abs(other) : -1);
      case ArithmeticOperator.MULTIPLY, NumericFunction.NUMERIC_MULTIPLY -> scaled(operand, other);
      case ArithmeticOperator.DIVIDE, NumericFunction.NUMERIC_DIVIDE ->
          isFirst
              ? scaled(operand, other)
              : isNonNegative(operand) ? scaled(operand, -other) : null;
      case MathFunction.POWER -> isFirst && isNonNegative(operand) ? scaled(operand, other) : null;
      case ArithmeticOperator.ABS -> isNonNegative(operand) ? new Monotone(operand, true) : null;
      case ArithmeticOperator.NEGATE, NumericFunction.NUMERIC_NEGATE, MathFunction.ACOS ->
          new Monotone(operand, false);
      case MathFunction.SQRT,
          MathFunction.EXP,
          MathFunction.LN,
          MathFunction.LOG10,
          MathFunction.ASIN,
          MathFunction.ATAN,
          MathFunction.DEGREES,
          NumberFunction.ROUND,
          NumberFunction.TRUNCATE,
          NumberFunction.FLOOR,
          NumberFunction.CEIL,
          NumericFunction.NUMERIC_ROUND,
          NumericFunction.NUMERIC_TRUNCATE,
          NumericFunction.NUMERIC_FLOOR,
          NumericFunction.NUMERIC_CEIL ->
          isFirst ? new Monotone(operand, true) : null;
      case ValueFunction.GREATEST -> clamped(operand, isFirst ? last : first, OfNull.LOWEST);
      case ValueFunction.LEAST -> clamped(operand, isFirst ? last : first, OfNull.HIGHEST);
      case null, default -> isCast(call) ? new Monotone(operand, true) : null;
    };
  }

  private static @Nullable Monotone scaled(RexNode operand, int sign) {
    return sign == 0 ? null : new Monotone(operand, sign > 0);
  }

  private static @Nullable Monotone clamped(RexNode operand, RexNode bound, OfNull ofNull) {
    return bound instanceof RexLiteral literal && !literal.isNull()
        ? new Monotone(operand, true, ofNull)
        : null;
  }

  private static boolean isCast(RexCall call) {
    return call.isA(SqlKind.CAST)
        || (call.getOperator() instanceof ConversionOperator conversion && !conversion.safe());
  }

  private static boolean isNumber(RexNode node) {
    DataType type = TypeMapping.dataType(node.getType());
    return type.isNumeric() || type.is(ExtendedKind.NUMERIC);
  }

  /** The sign of a constant; 0 if it is not known. An absolute value counts as positive. */
  private static int sign(RexNode constant) {
    Object value = constant instanceof RexLiteral literal ? literal.getValue() : null;
    if (constant instanceof RexCall call
        && call.getOperator() instanceof ConstantOperator operator
        && operator.constant().type().is(ExtendedKind.NUMERIC)
        && operator.constant().value() instanceof byte[] numeric) {
      value = Numerics.decode(numeric);
    }
    if (value instanceof Number number) {
      return Double.isFinite(number.doubleValue()) ? (int) Math.signum(number.doubleValue()) : 0;
    }
    return BuiltinOperator.functionOf(constant) == ArithmeticOperator.ABS ? 1 : 0;
  }

  private static boolean isNonNegative(RexNode node) {
    return switch (BuiltinOperator.functionOf(node)) {
      case VectorFunction function ->
          function.distance() instanceof Distance distance && distance != Distance.DOT;
      case MathFunction.SQRT, MathFunction.EXP, ArithmeticOperator.ABS -> true;
      case ArithmeticOperator.ADD,
          ArithmeticOperator.MULTIPLY,
          ArithmeticOperator.DIVIDE,
          MathFunction.POWER ->
          ((RexCall) node).getOperands().stream().allMatch(Monotone::isNonNegative);
      case null, default -> sign(node) > 0;
    };
  }
}
