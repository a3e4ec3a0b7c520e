package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The filter of a search, put to rows of the table. Confined to one run. */
public final class RowCondition {
  private final int filterColumns;
  private final int inputWidth;
  private final @Nullable Evaluator condition;
  private final ExecutionContext context;

  /** The columns of the input that the filter reads. */
  private final List<Integer> readInput;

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
    this.inputWidth = inputTypes.size();
    this.condition = condition;
    this.context = context;
    this.readInput =
        inputWidth > 0 && plan.filter() instanceof Expression filter
            ? ColumnPositions.of(filter).stream().filter(column -> column < inputWidth).toList()
            : List.of();
  }

  /** Whether it passes other rows for other input rows. */
  public boolean perInputRow() {
    return !readInput.isEmpty();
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
    ColumnVector[] columns = new ColumnVector[inputWidth + filterColumns];
    if (inputWidth > 0) {
      // Repeating a column that is not read, such as the query vector, would cost more than the
      // test.
      Arrays.fill(columns, Columns.nulls(DataType.BOOLEAN, size));
    }
    for (int i : readInput) {
      columns[i] =
          Columns.broadcast(
              Objects.requireNonNull(input).column(i).gather(new int[] {inputRow}, 1), size);
    }
    for (int i = inputWidth; i < columns.length; i++) {
      columns[i] = rows.column(i - inputWidth);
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
