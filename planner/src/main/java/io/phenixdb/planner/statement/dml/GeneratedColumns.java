package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Computes the generated columns of rows that are written from their other columns.
 *
 * @param expressions what the columns hold, over the table's columns, by ordinal
 */
record GeneratedColumns(Map<Integer, Expression> expressions) {

  /** The generated columns that read one of some columns, or are among them. */
  Set<Integer> affectedBy(Collection<Integer> changed) {
    Set<Integer> affected = new TreeSet<>();
    expressions.forEach((ordinal, expression) -> {
      if (changed.contains(ordinal)
          || ColumnPositions.of(expression).stream().anyMatch(changed::contains)) {
        affected.add(ordinal);
      }
    });
    return affected;
  }

  /** The rows with all generated columns computed. */
  PhysicalPlan computed(PhysicalPlan rows, int first) {
    return computed(rows, first, expressions.keySet());
  }

  /**
   * The rows with some generated columns computed.
   *
   * @param first position of the table's first column
   */
  PhysicalPlan computed(PhysicalPlan rows, int first, Set<Integer> wanted) {
    List<Expression> row = ActionInput.columnsOf(rows);
    for (int ordinal : wanted) {
      Expression value =
          ColumnPositions.moved(
              requireNonNull(expressions.get(ordinal)), position -> position + first);
      row.set(first + ordinal, ScalarList.cast(value, row.get(first + ordinal).type()));
    }
    return ActionInput.projected(rows, row);
  }

  /** A new row, given as an expression a column, with some generated columns computed. */
  List<Expression> computed(List<Expression> row, Set<Integer> wanted) {
    List<Expression> result = new ArrayList<>(row);
    for (int ordinal : wanted) {
      Expression generated = expressions.get(ordinal);
      if (generated != null) {
        result.set(
            ordinal,
            ScalarList.cast(
                ColumnPositions.replaced(generated, column -> row.get(column.index())),
                row.get(ordinal).type()));
      }
    }
    return result;
  }
}
