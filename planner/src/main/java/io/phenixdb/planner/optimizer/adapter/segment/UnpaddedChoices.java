package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the text of a choice among CHAR values as a choice among texts, which is what an index on
 * the choice holds. Stateless.
 *
 * <pre>
 * before   COALESCE(code::bpchar, 'x '::bpchar)::text
 * after    COALESCE(code::text, 'x')
 * </pre>
 */
final class UnpaddedChoices {
  private UnpaddedChoices() {}

  /** An expression with the same value. */
  static Expression of(Expression expression) {
    if (expression
            instanceof
            Expression.Call(ScalarFunction function, List<Expression> arguments, DataType type)
        && arguments.size() == 1
        && arguments.getFirst().type().equals(DataType.ANY_CHAR)) {
      if (function == TextFunction.TRIM_TRAILING) {
        return asText(arguments.getFirst());
      }
      if (function == TextFunction.UPPER || function == TextFunction.LOWER) {
        return new Expression.Call(function, asTexts(arguments), type);
      }
    }
    return Operands.replaced(expression, UnpaddedChoices::of);
  }

  /** A CHAR without its padding. */
  static Expression asText(Expression padded) {
    return switch (padded) {
      case Expression.Constant(byte[] text, DataType _) -> {
        int end = text.length;
        while (end > 0 && text[end - 1] == ' ') {
          end--;
        }
        yield new Expression.Constant(Arrays.copyOf(text, end), DataType.VARCHAR);
      }
      case Expression.Constant constant when constant.value() == null ->
          new Expression.Constant(null, DataType.VARCHAR);
      case Expression.Cast cast
          when cast.type().equals(DataType.ANY_CHAR)
              && cast.operand().type().kind() == TypeKind.CHAR ->
          asText(cast.operand());
      case Expression.Call call when call.function() == LogicOperator.COALESCE ->
          new Expression.Call(call.function(), asTexts(call.arguments()), DataType.VARCHAR);
      case Expression.Case choice ->
          new Expression.Case(
              choice.conditions(),
              asTexts(choice.results()),
              asText(choice.otherwise()),
              DataType.VARCHAR);
      default -> new Expression.Call(TextFunction.TRIM_TRAILING, List.of(padded), DataType.VARCHAR);
    };
  }

  private static List<Expression> asTexts(List<Expression> padded) {
    return padded.stream().map(UnpaddedChoices::asText).toList();
  }
}
