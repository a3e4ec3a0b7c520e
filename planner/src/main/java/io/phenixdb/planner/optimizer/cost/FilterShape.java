package io.phenixdb.planner.optimizer.cost;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that a scan's filter puts on each column, by ordinal.
 *
 * @param equal columns that equal a value or one of a list, ascending
 * @param ranged other columns that have a bound or a prefix
 */
record FilterShape(Set<Integer> equal, Set<Integer> ranged) {

  static FilterShape of(PhysicalPlan.SegmentScan scan) {
    FilterShape shape = new FilterShape(new TreeSet<>(), new TreeSet<>());
    shape.add(scan.filter(), scan.tableColumns());
    shape.ranged.removeAll(shape.equal);
    return shape;
  }

  /** The conjuncts of a scan's filter that say nothing about a column. */
  static List<Expression> others(PhysicalPlan.SegmentScan scan) {
    return Operands.terms(LogicOperator.AND, scan.filter()).stream()
        .filter(conjunct -> {
          FilterShape shape = new FilterShape(new TreeSet<>(), new TreeSet<>());
          shape.add(conjunct, scan.tableColumns());
          return shape.equal.isEmpty() && shape.ranged.isEmpty();
        })
        .toList();
  }

  private void add(@Nullable Expression condition, List<Integer> columns) {
    if (condition instanceof Expression.InList list && !list.negated()) {
      addColumn(equal, list.operand(), columns);
    } else if (condition instanceof Expression.Call call) {
      List<Expression> arguments = call.arguments();
      switch (call.function()) {
        case LogicOperator.AND -> arguments.forEach(part -> add(part, columns));
        case LogicOperator.EQUAL, LogicOperator.IS_NULL -> addCompared(equal, arguments, columns);
        case LogicOperator.LESS,
            LogicOperator.LESS_OR_EQUAL,
            LogicOperator.GREATER,
            LogicOperator.GREATER_OR_EQUAL ->
            addCompared(ranged, arguments, columns);
        case PatternFunction.LIKE -> {
          if (isPrefix(call)) {
            addColumn(ranged, arguments.getFirst(), columns);
          }
        }
        default -> {}
      }
    }
  }

  private static boolean isPrefix(Expression.Call like) {
    String pattern = text(like.arguments().get(1));
    return !pattern.isEmpty() && "%_".indexOf(pattern.charAt(0)) < 0;
  }

  private static void addCompared(
      Set<Integer> found, List<Expression> sides, List<Integer> columns) {
    if (sides.size() == 1 || Immutability.isSteadyInStatement(sides.getLast())) {
      addColumn(found, sides.getFirst(), columns);
    } else if (Immutability.isSteadyInStatement(sides.getFirst())) {
      addColumn(found, sides.getLast(), columns);
    }
  }

  private static void addColumn(Set<Integer> found, Expression operand, List<Integer> columns) {
    int column = column(operand, columns);
    if (column >= 0) {
      found.add(column);
    }
  }

  /** The table column that an expression is, apart from casts and padding; else negative. */
  private static int column(Expression expression, List<Integer> columns) {
    return switch (expression) {
      case Expression.Column column -> columns.get(column.index());
      case Expression.Cast cast -> column(cast.operand(), columns);
      case Expression.Call call when call.function() == TextFunction.TRIM_TRAILING ->
          column(call.arguments().getFirst(), columns);
      default -> -1;
    };
  }

  /** The value of a string constant; empty for anything else. */
  private static String text(Expression expression) {
    return expression instanceof Expression.Constant constant
            && constant.value() instanceof byte[] bytes
        ? new String(bytes, StandardCharsets.UTF_8)
        : "";
  }
}
