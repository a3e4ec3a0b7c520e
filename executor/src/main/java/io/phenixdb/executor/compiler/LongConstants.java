package io.phenixdb.executor.compiler;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.batch.RowSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the literals and parameters that can make the intermediate values of an expression long.
 * Stateless.
 */
final class LongConstants {
  private LongConstants() {}

  /** Those of an expression with a short result. A projection bounds long results by itself. */
  static List<Expression> of(Expression expression) {
    List<Expression> found = new ArrayList<>();
    if (!RowSizes.isUnbounded(expression.type())) {
      for (Expression operand : operands(expression)) {
        if (RowSizes.isUnbounded(operand.type())) {
          operands(operand).forEach(each -> collect(each, found));
        }
      }
    }
    return found;
  }

  private static void collect(Expression expression, List<Expression> found) {
    if (!RowSizes.isUnbounded(expression.type())) {
      return;
    }
    if (expression instanceof Expression.Parameter
        || (expression instanceof Expression.Constant constant && isLong(constant))) {
      found.add(expression);
    }
    operands(expression).forEach(each -> collect(each, found));
  }

  private static boolean isLong(Expression.Constant constant) {
    return RowSizes.bytes(BoxedValues.repeat(constant.type(), constant.value(), 1), 0, 1)
        > RowSizes.SHORT_VALUE_BYTES;
  }

  private static List<Expression> operands(Expression expression) {
    return switch (expression) {
      case Expression.Call call -> call.arguments();
      case Expression.Cast cast -> List.of(cast.operand());
      case Expression.InList list -> List.of(list.operand());
      case Expression.Case branches ->
          Stream.concat(branches.results().stream(), Stream.of(branches.otherwise())).toList();
      default -> List.of();
    };
  }
}
