package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The rows of its input that decide the result of an operator: the first ones of each group, with
 * all their ties.
 *
 * @param groups the columns that make a group
 * @param order one column in one direction or in both; empty if any row of a group will do
 * @param limit how many rows of a group count after {@code offset} others
 */
public record FirstRows(
    List<Integer> groups, List<SortKey> order, Expression limit, @Nullable Expression offset) {
  private static final Expression ONE = new Expression.Constant(1L, DataType.BIGINT);

  /** Those of a sort, or null without a limit. */
  public static @Nullable FirstRows of(WantedOrder sort) {
    return sort.limit() instanceof Expression limit
            && isGiven(limit)
            && (sort.offset() == null || isGiven(sort.offset()))
        ? new FirstRows(List.of(), List.of(sort.keys().getFirst()), limit, sort.offset())
        : null;
  }

  /** Those of a grouping whose calls take the extremes of one column, or else null. */
  public static @Nullable FirstRows of(List<Integer> groups, List<AggregateCall> calls) {
    Set<SortKey> order = new LinkedHashSet<>();
    for (AggregateCall call : calls) {
      SortKey key = call.filter() < 0 && call.ordering().isEmpty() ? extremeOf(call) : null;
      if (key == null) {
        return null;
      }
      order.add(key);
    }
    return order.stream().map(SortKey::column).distinct().count() <= 1
        ? new FirstRows(groups, List.copyOf(order), ONE, null)
        : null;
  }

  private static @Nullable SortKey extremeOf(AggregateCall call) {
    return switch (call.function()) {
      case MIN, MIN_BY -> new SortKey(call.arguments().getLast(), false, false);
      case MAX, MAX_BY -> new SortKey(call.arguments().getLast(), true, false);
      default -> null;
    };
  }

  /**
   * Those of a window that only numbers its rows, if a condition bounds a number; or else null.
   *
   * @param condition over the columns of a projection of the window
   */
  public static @Nullable FirstRows of(
      PhysicalPlan.Window window, List<Expression> projection, Expression condition) {
    if (!window.calls().stream().allMatch(call -> isPlace(call.function()))) {
      return null;
    }
    IntPredicate isNumber =
        column ->
            projection.get(column) instanceof Expression.Column read
                && read.index() >= window.input().columns().size();
    List<SortKey> order =
        window.orderBy().stream()
            .filter(key -> !window.partitionBy().contains(key.column()))
            .limit(1)
            .toList();
    for (Expression term : Operands.terms(LogicOperator.AND, condition)) {
      // Without an order all rows of a partition tie, which only matters to RANK.
      if (upperBound(term, isNumber) instanceof Expression limit
          && (!order.isEmpty()
              || window.calls().stream()
                  .allMatch(call -> call.function() != WindowFunction.RANK))) {
        return new FirstRows(window.partitionBy(), order, limit, null);
      }
    }
    return null;
  }

  private static boolean isPlace(WindowFunction function) {
    return function == WindowFunction.ROW_NUMBER || function == WindowFunction.RANK;
  }

  private static @Nullable Expression upperBound(Expression term, IntPredicate isNumber) {
    return term instanceof Expression.Call call
            && (call.function() == LogicOperator.EQUAL
                || call.function() == LogicOperator.LESS
                || call.function() == LogicOperator.LESS_OR_EQUAL)
            && call.arguments().getFirst() instanceof Expression.Column number
            && isNumber.test(number.index())
            && isGiven(call.arguments().getLast())
        ? call.arguments().getLast()
        : null;
  }

  /** Whether a count is known before any row is read, and cannot fail. */
  private static boolean isGiven(Expression count) {
    return Casts.isInteger(count.type())
        && (count instanceof Expression.Constant
            || count instanceof Expression.Parameter
            || (count instanceof Expression.Cast cast
                && count.type().equals(DataType.BIGINT)
                && isGiven(cast.operand())));
  }

  /** The same over other columns; null if one of them is negative. */
  @Nullable FirstRows moved(IntUnaryOperator column) {
    FirstRows moved =
        new FirstRows(
            groups.stream().map(column::applyAsInt).toList(),
            order.stream()
                .map(key ->
                    new SortKey(
                        column.applyAsInt(key.column()), key.descending(), key.nullsFirst()))
                .toList(),
            limit,
            offset);
    return moved.groups.stream().allMatch(each -> each >= 0)
            && moved.order.stream().allMatch(key -> key.column() >= 0)
        ? moved
        : null;
  }
}
