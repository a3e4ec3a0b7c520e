package io.phenixdb.executor.compiler;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says that an expression is a function of {@code floor(extract(epoch FROM column) / seconds)}, as
 * Grafana writes a bucket.
 *
 * @param seconds a constant or a parameter, perhaps converted
 */
record EpochStep(int column, Expression seconds) {
  /** The step that an expression follows from, or null. */
  static @Nullable EpochStep of(Expression expression) {
    if (expression instanceof Expression.Call call
        && (call.function() == NumberFunction.FLOOR
            || call.function() == NumericFunction.NUMERIC_FLOOR)) {
      return ofQuotient(call.arguments().getFirst());
    }
    boolean steady =
        expression instanceof Expression.Cast
            || (expression instanceof Expression.Call call
                && call.function().isSteadyFor(Stability.STATEMENT));
    List<Expression> varying =
        steady
            ? Operands.of(expression).stream().filter(each -> !isGiven(each)).toList()
            : List.of();
    return varying.size() == 1 ? of(varying.getFirst()) : null;
  }

  private static @Nullable EpochStep ofQuotient(Expression quotient) {
    return unconverted(quotient) instanceof Expression.Call division
            && (division.function() == ArithmeticOperator.DIVIDE
                || division.function() == NumericFunction.NUMERIC_DIVIDE)
            && isPrecise(division.type())
            && isGiven(division.arguments().getLast())
            && unconverted(division.arguments().getFirst()) instanceof Expression.Call extract
            && extract.function() == DatetimeFunction.EXTRACT
            && isPrecise(extract.type())
            && extract.arguments().getFirst()
                instanceof Expression.Constant(byte[] field, DataType _)
            && new String(field, StandardCharsets.UTF_8).equals("EPOCH")
            && extract.arguments().getLast() instanceof Expression.Column time
            && (time.type().kind() == TypeKind.TIMESTAMP
                || time.type().kind() == TypeKind.TIMESTAMP_TZ)
        ? new EpochStep(
            time.index(),
            new Expression.Cast(division.arguments().getLast(), DataType.DOUBLE, false))
        : null;
  }

  /** Whether a type keeps about sixteen digits. */
  private static boolean isPrecise(DataType type) {
    return type.equals(DataType.NUMERIC) || type.equals(DataType.DOUBLE);
  }

  private static Expression unconverted(Expression value) {
    return value instanceof Expression.Cast cast && isPrecise(cast.type())
        ? unconverted(cast.operand())
        : value;
  }

  private static boolean isGiven(Expression value) {
    return value instanceof Expression.Constant
        || value instanceof Expression.Parameter
        || (value instanceof Expression.Cast cast && isGiven(cast.operand()));
  }
}
