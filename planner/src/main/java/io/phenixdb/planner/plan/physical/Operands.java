package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the operands of expressions. Subqueries have none. Stateless. */
public final class Operands {
  private Operands() {}

  /** The direct operands. */
  public static List<Expression> of(Expression expression) {
    return switch (expression) {
      case Expression.Call call -> call.arguments();
      case Expression.Cast cast -> List.of(cast.operand());
      case Expression.Case choice ->
          Stream.of(choice.conditions(), choice.results(), List.of(choice.otherwise()))
              .flatMap(List::stream)
              .toList();
      case Expression.InList list ->
          Stream.concat(Stream.of(list.operand()), list.values().stream()).toList();
      default -> List.of();
    };
  }

  /** The expression with its direct operands replaced; the same object if none has changed. */
  public static Expression replaced(Expression expression, UnaryOperator<Expression> replacement) {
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

  /** The expression with another one in the place of a part, at any depth. */
  public static Expression substituted(Expression expression, Expression part, Expression other) {
    return expression.equals(part)
        ? other
        : replaced(expression, operand -> substituted(operand, part, other));
  }

  /** Whether an expression is a subquery or has one at any depth. */
  public static boolean hasSubquery(Expression expression) {
    return expression instanceof Expression.ScalarSubquery
        || expression instanceof Expression.ExistsSubquery
        || of(expression).stream().anyMatch(Operands::hasSubquery);
  }

  /** The terms of nested calls of AND or of OR, in order; none for null. */
  public static List<Expression> terms(LogicOperator operator, @Nullable Expression condition) {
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
  public static Expression and(List<Expression> conditions) {
    return conditions.size() == 1
        ? conditions.getFirst()
        : new Expression.Call(LogicOperator.AND, conditions, DataType.BOOLEAN);
  }
}
