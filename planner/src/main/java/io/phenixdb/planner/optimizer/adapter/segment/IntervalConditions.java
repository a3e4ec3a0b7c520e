package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the condition on the interval of an interval index from a filter.
 *
 * @param column the ordinal of the range, the network or the start of the period in the table
 * @param position of that column in the index
 */
record IntervalConditions(int column, int position) {
  /**
   * The executor's functions whose operands have a value or a bound in common, unless one is empty.
   */
  private static final Set<String> OVERLAPPING =
      Set.of(
          "RANGE_OVERLAPS",
          "RANGE_ADJACENT",
          "RANGE_CONTAINS",
          "RANGE_CONTAINED",
          "RANGE_CONTAINS_VALUE",
          "VALUE_IN_RANGE",
          "INET_WITHIN",
          "INET_WITHIN_OR_EQUAL",
          "INET_CONTAINS",
          "INET_CONTAINS_OR_EQUAL",
          "INET_OVERLAPS",
          LogicOperator.EQUAL.name());

  /** What a filter implies; {@link KeyCondition#TRUE} when it says nothing about the interval. */
  KeyCondition of(Expression filter) {
    if (!(filter instanceof Expression.Call call)
        || !(call.function() instanceof Enum<?> function)) {
      return KeyCondition.TRUE;
    }
    List<Expression> arguments = call.arguments();
    if (function == LogicOperator.AND || function == LogicOperator.OR) {
      List<KeyCondition> parts = arguments.stream().map(this::of).toList();
      return function == LogicOperator.AND ? KeyConditions.and(parts) : KeyConditions.or(parts);
    }
    for (int side = 0; side < 2 && OVERLAPPING.contains(function.name()); side++) {
      if (isIndexed(arguments.get(side))
          && Immutability.isSteadyInStatement(arguments.get(1 - side))) {
        return new KeyCondition.Overlaps(
            position,
            arguments.get(1 - side),
            function.name().equals(side == 0 ? "RANGE_CONTAINED" : "RANGE_CONTAINS"));
      }
    }
    return KeyCondition.TRUE;
  }

  /**
   * The same for a period, from the conditions on its start and its end, which is the next column.
   */
  KeyCondition ofPeriod(KeyCondition bounds) {
    return bound(bounds, position, KeyCondition.Comparison.LESS_OR_EQUAL) instanceof Expression to
            && bound(bounds, position + 1, KeyCondition.Comparison.GREATER_OR_EQUAL)
                instanceof Expression from
        ? new KeyCondition.During(position, from, to)
        : KeyCondition.TRUE;
  }

  private static @Nullable Expression bound(
      KeyCondition bounds, int position, KeyCondition.Comparison side) {
    for (KeyCondition part :
        bounds instanceof KeyCondition.And and ? and.parts() : List.of(bounds)) {
      if (part instanceof KeyCondition.Compare compare
          && compare.position() == position
          && compare.comparison().inclusive() == side) {
        return compare.value();
      }
    }
    return null;
  }

  private boolean isIndexed(Expression value) {
    return value instanceof Expression.Cast cast
        ? cast.type().is(ExtendedKind.INET) && isIndexed(cast.operand())
        : value instanceof Expression.Column read && read.index() == column;
  }
}
