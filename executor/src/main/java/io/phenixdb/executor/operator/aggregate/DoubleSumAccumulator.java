package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;

/** SUM and AVG of floating-point numbers; NULL for a group without a value. */
final class DoubleSumAccumulator implements AverageMerger.Averaging {
  private final int argument;
  private final DataType type;
  private final boolean average;
  private double[] sums = new double[16];
  private long[] counts = new long[16];
  private boolean onlyGroup;

  DoubleSumAccumulator(int argument, DataType type, boolean average) {
    this.argument = argument;
    this.type = type;
    this.average = average;
  }

  @Override
  public void ensure(int groups) {
    sums = Growth.to(sums, groups);
    counts = Growth.to(counts, groups);
    onlyGroup = groups == 1;
  }

  @Override
  public void add(Batch input, int[] groups) {
    DoubleColumn column = (DoubleColumn) input.column(argument);
    double[] values = column.values();
    boolean nullable = column.mayHaveNulls();
    if (onlyGroup && !nullable) {
      double sum = sums[0];
      for (int i = 0, size = input.size(); i < size; i++) {
        sum += values[i];
      }
      sums[0] = sum;
      counts[0] += input.size();
      return;
    }
    for (int i = 0; i < input.size(); i++) {
      if (!nullable || !column.isNull(i)) {
        sums[groups[i]] += values[i];
        counts[groups[i]]++;
      }
    }
  }

  @Override
  public void addCount(int group, long more) {
    counts[group] += more;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    DoubleSumAccumulator from = (DoubleSumAccumulator) other;
    for (int i = 0; i < count; i++) {
      if (from.counts[sources[i]] > 0) {
        sums[groups[i]] += from.sums[sources[i]];
        counts[groups[i]] += from.counts[sources[i]];
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(type);
    for (int group = 0; group < groups; group++) {
      if (counts[group] == 0) {
        out.appendNull();
        continue;
      }
      double value = average ? sums[group] / counts[group] : sums[group];
      Doubles.append(out, value);
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return counts.length * 16L;
  }
}
