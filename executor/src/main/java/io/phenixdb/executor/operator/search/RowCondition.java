package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The filter of a search, put to rows of the table. Confined to one run. */
public final class RowCondition {
  private final int filterColumns;
  private final List<DataType> inputTypes;
  private final @Nullable Evaluator condition;
  private final ExecutionContext context;
  private final boolean perInputRow;

  /**
   * A filter.
   *
   * @param condition over input columns then the plan's filter columns; null passes every row
   */
  public RowCondition(
      PhysicalPlan.FilteredSearch plan,
      List<DataType> inputTypes,
      @Nullable Evaluator condition,
      ExecutionContext context) {
    this.filterColumns = plan.filterColumns().size();
    this.inputTypes = inputTypes;
    this.condition = condition;
    this.context = context;
    this.perInputRow = plan.filter() != null && readsInput(plan.filter(), inputTypes.size());
  }

  private static boolean readsInput(Expression expression, int inputWidth) {
    return switch (expression) {
      case Expression.Column column -> column.index() < inputWidth;
      case Expression.Call call ->
          call.arguments().stream().anyMatch(argument -> readsInput(argument, inputWidth));
      case Expression.Cast cast -> readsInput(cast.operand(), inputWidth);
      case Expression.Case branches ->
          branches.conditions().stream().anyMatch(e -> readsInput(e, inputWidth))
              || branches.results().stream().anyMatch(e -> readsInput(e, inputWidth))
              || readsInput(branches.otherwise(), inputWidth);
      case Expression.InList list ->
          readsInput(list.operand(), inputWidth)
              || list.values().stream().anyMatch(e -> readsInput(e, inputWidth));
      case Expression.Constant constant -> false;
      case Expression.Parameter parameter -> false;
      case Expression.ScalarSubquery subquery -> false;
      case Expression.ExistsSubquery subquery -> false;
      case Expression.NextValue next -> false;
    };
  }

  /** Whether it passes other rows for other input rows. */
  public boolean perInputRow() {
    return perInputRow;
  }

  /**
   * Writes the positions of the rows that pass the filter.
   *
   * @param input the input row's batch, or null when the filter does not read it
   * @param rows table rows whose first columns are the filter columns
   * @return how many pass
   */
  public int passing(@Nullable Batch input, int inputRow, Batch rows, int[] positions) {
    int size = rows.size();
    if (condition == null) {
      for (int i = 0; i < size; i++) {
        positions[i] = i;
      }
      return size;
    }
    return Selection.positions(condition, withInput(input, inputRow, rows), positions, context);
  }

  /** Rows as the filter reads them: each beside the input row. */
  private Batch withInput(@Nullable Batch input, int inputRow, Batch rows) {
    int size = rows.size();
    int width = inputTypes.size();
    ColumnVector[] columns = new ColumnVector[width + filterColumns];
    for (int i = 0; i < width; i++) {
      columns[i] =
          input == null || !perInputRow
              ? Columns.nulls(inputTypes.get(i), size)
              : Columns.broadcast(input.column(i).gather(new int[] {inputRow}, 1), size);
    }
    for (int i = width; i < columns.length; i++) {
      columns[i] = rows.column(i - width);
    }
    return Batch.of(size, columns);
  }

  /**
   * Adds the ids of the rows that pass the filter to a set.
   *
   * @param ids of the rows of {@code batch}
   */
  public void collect(
      @Nullable Batch input, int inputRow, Batch batch, LongColumn ids, RowIdSet passing) {
    int size = batch.size();
    if (condition != null && condition.narrows() && ids.get(size - 1) - ids.get(0) == size - 1) {
      long[] mask = NullBits.all(size);
      if (condition.narrow(withInput(input, inputRow, batch), mask, context) > 0) {
        passing.addAll(ids.get(0), mask);
      }
      return;
    }
    int[] positions = new int[size];
    int count = passing(input, inputRow, batch, positions);
    for (int i = 0; i < count; i++) {
      passing.add(ids.get(positions[i]));
    }
  }
}
