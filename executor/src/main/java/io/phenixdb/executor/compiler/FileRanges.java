package io.phenixdb.executor.compiler;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the ranges that a filter implies for the columns of the file scan below it. Stateless. */
final class FileRanges {
  private static final Set<DataType> INTEGERS =
      Set.of(DataType.TINYINT, DataType.SMALLINT, DataType.INTEGER, DataType.BIGINT);

  private FileRanges() {}

  /** Returns a range for each conjunct that compares a column with a constant or a parameter. */
  static List<PhysicalPlan.Range> of(PhysicalPlan.FileScan scan, Expression condition) {
    if (!(condition instanceof Expression.Call call
        && call.function() instanceof LogicOperator operator)) {
      return List.of();
    }
    List<Expression> sides = call.arguments();
    Expression left = sides.getFirst();
    Expression right = sides.getLast();
    return switch (operator) {
      case AND -> sides.stream().flatMap(each -> of(scan, each).stream()).toList();
      case LESS, LESS_OR_EQUAL -> ascending(scan, left, right).toList();
      case GREATER, GREATER_OR_EQUAL -> ascending(scan, right, left).toList();
      case EQUAL ->
          Stream.concat(ascending(scan, left, right), ascending(scan, right, left)).toList();
      default -> List.of();
    };
  }

  /** The range that follows if one value is at most another. */
  private static Stream<PhysicalPlan.Range> ascending(
      PhysicalPlan.FileScan scan, Expression lesser, Expression greater) {
    if (widened(lesser) instanceof Expression.Column column && isLimit(greater, column)) {
      return Stream.of(
          new PhysicalPlan.Range(scan.fields().get(column.index()), null, greater, null));
    }
    if (widened(greater) instanceof Expression.Column column && isLimit(lesser, column)) {
      return Stream.of(
          new PhysicalPlan.Range(scan.fields().get(column.index()), lesser, null, null));
    }
    return Stream.empty();
  }

  /** A cast of an integer to BIGINT changes no value. */
  private static Expression widened(Expression value) {
    return value instanceof Expression.Cast cast
            && cast.type().equals(DataType.BIGINT)
            && INTEGERS.contains(cast.operand().type())
        ? cast.operand()
        : value;
  }

  private static boolean isLimit(Expression value, Expression.Column column) {
    return (value instanceof Expression.Constant || value instanceof Expression.Parameter)
        && (value.type().equals(column.type())
            || (INTEGERS.contains(value.type()) && INTEGERS.contains(column.type())));
  }
}
