package io.phenixdb.planner.advisor;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.type.TypeKind;

/** Decides whether the expression of an index can make a write fail. Stateless. */
final class TotalExpressions {
  private TotalExpressions() {}

  /** Whether an expression has a value for any row. */
  static boolean neverFails(Expression key) {
    boolean itself =
        switch (key) {
          case Expression.Column _, Expression.Constant _ -> true;
          case Expression.Cast cast -> cast.safe() || convertsAll(cast);
          case Expression.Call call -> acceptsAll(call);
          default -> false;
        };
    return itself && Operands.of(key).stream().allMatch(TotalExpressions::neverFails);
  }

  /** The key with TRY_CAST in the place of an outermost cast that can fail. */
  static Expression withSafeCast(Expression key) {
    return key instanceof Expression.Cast cast && !convertsAll(cast)
        ? new Expression.Cast(cast.operand(), cast.type(), true)
        : key;
  }

  private static boolean convertsAll(Expression.Cast cast) {
    return Failure.convertsAll(cast.operand().type(), cast.type())
        || (cast.operand().type().kind() == TypeKind.TIMESTAMP
            && cast.type().kind() == TypeKind.DATE);
  }

  private static boolean acceptsAll(Expression.Call call) {
    return switch (call.function()) {
      case LogicOperator operator -> operator != LogicOperator.ONLY_ROW;
      case ArrayFunction.ARRAY_ELEMENT -> true;
      // Only the field can be invalid, and the statement has run with it.
      case DatetimeFunction.DATE_TRUNC ->
          call.arguments().getFirst() instanceof Expression.Constant;
      default -> Failure.acceptsAll(call.function());
    };
  }
}
