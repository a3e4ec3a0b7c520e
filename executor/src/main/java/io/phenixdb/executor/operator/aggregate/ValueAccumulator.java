package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.comparison.OnlyRowEvaluator;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;

/** Aggregates that keep one of the values, of any type: MIN, MAX, ANY_VALUE, SINGLE_VALUE. */
final class ValueAccumulator implements Accumulator {
  private final AggregateFunction function;
  private final int argument;
  private final ValueOrder order;
  private final ValueSlots values;

  ValueAccumulator(AggregateFunction function, int argument, DataType type) {
    this.function = function;
    this.argument = argument;
    this.values = new ValueSlots(type);
    this.order = ValueOrder.of(type);
  }

  @Override
  public void ensure(int groups) {
    values.ensure(groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    if (function != AggregateFunction.SINGLE_VALUE
        && input.source(argument) instanceof BytesColumn source
        && source.dictionary() == null) {
      // Gathering the selected rows would copy every value, although few are kept.
      for (int i = 0; i < input.size(); i++) {
        int row = input.sourceRow(i);
        if (row >= 0) {
          offer(groups[i], source, row);
        }
      }
    } else {
      ColumnVector column = input.column(argument);
      for (int i = 0; i < input.size(); i++) {
        offer(groups[i], column, i);
      }
    }
    values.flush();
  }

  private void offer(int group, ColumnVector column, int row) {
    if (function == AggregateFunction.SINGLE_VALUE) {
      if (!values.isEmpty(group)) {
        throw OnlyRowEvaluator.severalRows();
      }
      values.set(group, column, row);
    } else if (!column.isNull(row) && (values.isEmpty(group) || wins(column, row, group))) {
      values.set(group, column, row);
    }
  }

  private boolean wins(ColumnVector column, int row, int group) {
    return switch (function) {
      case MIN -> order.compare(column, row, values.column(group), values.row(group)) < 0;
      case MAX -> order.compare(column, row, values.column(group), values.row(group)) > 0;
      default -> false;
    };
  }

  @Override
  public boolean merges() {
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    ValueSlots from = ((ValueAccumulator) other).values;
    for (int i = 0; i < count; i++) {
      if (!from.isEmpty(i)) {
        offer(groups[i], from.column(i), from.row(i));
      }
    }
    values.flush();
  }

  @Override
  public ColumnVector finish(int groups) {
    return values.toColumn(groups);
  }

  @Override
  public long sizeBytes() {
    return values.sizeBytes();
  }
}
