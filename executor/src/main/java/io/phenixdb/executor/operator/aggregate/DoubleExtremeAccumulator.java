package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;

/** MIN and MAX of floating-point numbers; NaN is above every number. */
final class DoubleExtremeAccumulator implements DecomposableAccumulator {
  private final boolean max;
  private final int argument;
  private final DataType type;
  private double[] values = new double[16];
  private long[] seen = new long[16];
  private boolean onlyGroup;

  DoubleExtremeAccumulator(boolean max, int argument, DataType type) {
    this.max = max;
    this.argument = argument;
    this.type = type;
  }

  @Override
  public void ensure(int groups) {
    values = Growth.to(values, groups);
    seen = Growth.to(seen, groups);
    onlyGroup = groups == 1;
  }

  @Override
  public void add(Batch input, int[] groups) {
    DoubleColumn column = (DoubleColumn) input.column(argument);
    if (onlyGroup && !column.mayHaveNulls() && input.size() > 0) {
      addToOnlyGroup(column.values(), input.size());
      return;
    }
    for (int i = 0; i < input.size(); i++) {
      if (!column.isNull(i)) {
        int group = groups[i];
        offer(group, column.get(i));
      }
    }
  }

  /** Most values are plainly no better than the best so far, which one comparison tells. */
  private void addToOnlyGroup(double[] numbers, int size) {
    offer(0, numbers[0]);
    double sign = max ? 1 : -1;
    double best = sign * values[0];
    for (int i = 1; i < size; i++) {
      if (!(sign * numbers[i] < best)) {
        offer(0, numbers[i]);
        best = sign * values[0];
      }
    }
  }

  private void offer(int group, double value) {
    // Double.compare puts NaN above every number.
    boolean better =
        seen[group] == 0
            || (max
                ? Double.compare(value, values[group]) > 0
                : Double.compare(value, values[group]) < 0);
    if (better) {
      values[group] = value;
      seen[group] = 1;
    }
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    DoubleExtremeAccumulator from = (DoubleExtremeAccumulator) other;
    for (int i = 0; i < count; i++) {
      if (from.seen[sources[i]] != 0) {
        offer(groups[i], from.values[sources[i]]);
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    long[] nulls = new long[NullBits.words(groups)];
    for (int group = 0; group < groups; group++) {
      if (seen[group] == 0) {
        NullBits.set(nulls, group);
      }
    }
    return new DoubleColumn(type, Arrays.copyOf(values, groups), nulls, groups);
  }

  @Override
  public long sizeBytes() {
    return values.length * 16L;
  }
}
