package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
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
    if (wanted.isEmpty()) {
      return rows;
    }
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < rows.columns().size(); i++) {
      Expression generated = wanted.contains(i - first) ? expressions.get(i - first) : null;
      row.add(
          generated == null
              ? new Expression.Column(i, rows.columns().get(i).type())
              : ScalarList.cast(
                  ColumnPositions.moved(generated, position -> position + first),
                  rows.columns().get(i).type()));
    }
    return new PhysicalPlan.Project(
        rows,
        row,
        PlanColumn.orNull(rows.columns(), i -> wanted.contains(i - first)),
        rows.notes());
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
