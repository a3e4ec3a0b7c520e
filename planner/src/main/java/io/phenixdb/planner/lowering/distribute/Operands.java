package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the operands of expressions. Subqueries have none. Stateless. */
final class Operands {
  private Operands() {}

  /** The direct operands. */
  static List<Expression> of(Expression expression) {
    List<Expression> found = new ArrayList<>();
    var unused =
        replaced(
            expression,
            operand -> {
              found.add(operand);
              return operand;
            });
    return found;
  }

  /** The expression with its direct operands replaced; the same object if none has changed. */
  static Expression replaced(Expression expression, UnaryOperator<Expression> replacement) {
    boolean[] changed = {false};
    @SuppressWarnings("ReferenceEquality")
    UnaryOperator<Expression> each =
        operand -> {
          Expression other = replacement.apply(operand);
          changed[0] |= other != operand;
          return other;
        };
    Expression rebuilt =
        switch (expression) {
          case Expression.Call call ->
              new Expression.Call(call.function(), all(call.arguments(), each), call.type());
          case Expression.Cast cast ->
              new Expression.Cast(each.apply(cast.operand()), cast.type(), cast.safe());
          case Expression.Case choice ->
              new Expression.Case(
                  all(choice.conditions(), each),
                  all(choice.results(), each),
                  each.apply(choice.otherwise()),
                  choice.type());
          case Expression.InList list ->
              new Expression.InList(
                  each.apply(list.operand()), all(list.values(), each), list.negated());
          case Expression.Column _,
              Expression.Constant _,
              Expression.Parameter _,
              Expression.ScalarSubquery _,
              Expression.ExistsSubquery _,
              Expression.NextValue _ ->
              expression;
        };
    return changed[0] ? rebuilt : expression;
  }

  private static List<Expression> all(List<Expression> operands, UnaryOperator<Expression> each) {
    List<Expression> replaced = new ArrayList<>(operands.size());
    for (Expression operand : operands) {
      replaced.add(each.apply(operand));
    }
    return replaced;
  }

  /** Whether an expression is a subquery or has one at any depth. */
  static boolean hasSubquery(Expression expression) {
    return expression instanceof Expression.ScalarSubquery
        || expression instanceof Expression.ExistsSubquery
        || of(expression).stream().anyMatch(Operands::hasSubquery);
  }

  /** The terms of nested calls of AND or of OR, in order; none for null. */
  static List<Expression> terms(LogicOperator operator, @Nullable Expression condition) {
    List<Expression> terms = new ArrayList<>();
    Deque<Expression> open = new ArrayDeque<>(Stream.ofNullable(condition).toList());
    while (!open.isEmpty()) {
      Expression next = open.pop();
      if (next instanceof Expression.Call call && call.function() == operator) {
        call.arguments().reversed().forEach(open::push);
      } else {
        terms.add(next);
      }
    }
    return terms;
  }

  /** The conjunction of at least one condition. */
  static Expression and(List<Expression> conditions) {
    return conditions.size() == 1
        ? conditions.getFirst()
        : new Expression.Call(LogicOperator.AND, conditions, DataType.BOOLEAN);
  }
}
