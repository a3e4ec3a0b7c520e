package io.phenixdb.planner.plan.physical;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/** Renumbers or replaces the columns that expressions read. */
public final class ColumnPositions {
  private ColumnPositions() {}

  /**
   * The expression with each column position replaced by what {@code position} says, called in
   * order of appearance.
   */
  public static Expression moved(Expression expression, IntUnaryOperator position) {
    return replaced(
        expression,
        column -> new Expression.Column(position.applyAsInt(column.index()), column.type()));
  }

  /** Each of the expressions, moved. */
  public static List<Expression> moved(List<Expression> expressions, IntUnaryOperator position) {
    return expressions.stream().map(expression -> moved(expression, position)).toList();
  }

  /** The positions of the columns that an expression reads. */
  public static Set<Integer> of(Expression expression) {
    Set<Integer> positions = new HashSet<>();
    var unused =
        moved(
            expression,
            position -> {
              positions.add(position);
              return position;
            });
    return positions;
  }

  /** The expression with each column replaced by an expression of the same type. */
  public static Expression replaced(
      Expression expression, Function<Expression.Column, Expression> value) {
    return expression instanceof Expression.Column column
        ? value.apply(column)
        : Operands.replaced(expression, operand -> replaced(operand, value));
  }
}
