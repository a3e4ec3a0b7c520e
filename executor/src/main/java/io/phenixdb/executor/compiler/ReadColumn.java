package io.phenixdb.executor.compiler;

import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.List;

/** Finds expressions whose value follows from that of one column. Confined to one search. */
final class ReadColumn {
  /** No column, or several, or something that has other values for other rows. */
  static final int NONE = -1;

  private int column = NONE;

  private ReadColumn() {}

  /**
   * The one column of byte strings that an expression reads, or {@link #NONE}; also for a column by
   * itself, of which there is nothing to compute.
   */
  static int of(Expression expression) {
    ReadColumn search = new ReadColumn();
    return !(expression instanceof Expression.Column) && search.reads(expression)
        ? search.column
        : NONE;
  }

  /** Whether everything below is a function of the column. */
  private boolean reads(Expression expression) {
    return switch (expression) {
      case Expression.Column read -> {
        boolean same = column == NONE || column == read.index();
        column = read.index();
        yield same && read.type().layout() == Layout.BYTES;
      }
      case Expression.Constant constant -> true;
      case Expression.Parameter parameter -> true;
      case Expression.Call call ->
          call.function().isSteadyFor(Stability.STATEMENT) && all(call.arguments());
      case Expression.Cast cast -> reads(cast.operand());
      case Expression.Case branches -> {
        List<Expression> parts = new ArrayList<>(branches.conditions());
        parts.addAll(branches.results());
        yield all(parts) && reads(branches.otherwise());
      }
      case Expression.InList list -> reads(list.operand());
      case Expression.ScalarSubquery subquery -> false;
      case Expression.ExistsSubquery subquery -> false;
      case Expression.NextValue next -> false;
    };
  }

  private boolean all(List<Expression> expressions) {
    for (Expression expression : expressions) {
      if (!reads(expression)) {
        return false;
      }
    }
    return true;
  }
}
