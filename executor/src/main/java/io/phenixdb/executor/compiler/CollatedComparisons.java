package io.phenixdb.executor.compiler;

import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares two texts under an ICU collation without their sort keys. A key needs the whole text,
 * and a comparison stops at the first difference. Stateless.
 *
 * <pre>
 * COLLATION_KEY(a, ...) &lt; COLLATION_KEY(b, ...)   becomes   COLLATION_ORDER(a, b, ...) &lt; 0
 * </pre>
 */
final class CollatedComparisons {
  private static final Set<LogicOperator> COMPARISONS =
      Set.of(
          LogicOperator.EQUAL,
          LogicOperator.NOT_EQUAL,
          LogicOperator.LESS,
          LogicOperator.LESS_OR_EQUAL,
          LogicOperator.GREATER,
          LogicOperator.GREATER_OR_EQUAL);

  private CollatedComparisons() {}

  /** The operands to compile for a call: its own, unless it compares keys. */
  static List<Expression> operands(Expression.Call call) {
    List<Expression> operands = call.arguments();
    if (call.function() instanceof LogicOperator operator
        && COMPARISONS.contains(operator)
        && key(operands.get(key(operands.get(0)) == null ? 1 : 0)) instanceof Expression.Call key
        && text(operands.get(0)) instanceof Expression left
        && text(operands.get(1)) instanceof Expression right) {
      List<Expression> arguments = new ArrayList<>(List.of(left, right));
      arguments.addAll(key.arguments().subList(1, 3));
      return List.of(
          new Expression.Call(CollationFunction.COLLATION_ORDER, arguments, DataType.INTEGER),
          new Expression.Constant(0L, DataType.INTEGER));
    }
    return operands;
  }

  private static Expression.@Nullable Call key(Expression operand) {
    return operand instanceof Expression.Call call
            && call.function() == CollationFunction.COLLATION_KEY
        ? call
        : null;
  }

  /** The planner gives both operands the same collation. A folded key has its text in the tail. */
  private static @Nullable Expression text(Expression operand) {
    if (operand instanceof Expression.Constant(byte[] folded, DataType type)
        && type.equals(DataType.CITEXT)) {
      return new Expression.Constant(ExtendedValues.tail(folded), DataType.VARCHAR);
    }
    return key(operand) instanceof Expression.Call key ? key.arguments().getFirst() : null;
  }
}
