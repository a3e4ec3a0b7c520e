package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import java.util.Arrays;

/** SUM and AVG of INTERVAL, field by field. */
final class IntervalAccumulator implements DecomposableAccumulator {
  private static final int BYTES_PER_GROUP = 48;

  private final int argument;
  private final DataType type;
  private final boolean average;
  private long[] counts = new long[16];
  private Interval[] sums = {};

  IntervalAccumulator(int argument, DataType type, boolean average) {
    this.argument = argument;
    this.type = type;
    this.average = average;
  }

  @Override
  public void ensure(int groups) {
    counts = Growth.to(counts, groups);
    int known = sums.length;
    if (known < counts.length) {
      sums = Arrays.copyOf(sums, counts.length);
      Arrays.fill(sums, known, sums.length, Interval.ZERO);
    }
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector column = input.column(argument);
    for (int row = 0; row < input.size(); row++) {
      if (!column.isNull(row)) {
        counts[groups[row]]++;
        sums[groups[row]] = sums[groups[row]].plus(IntervalCodec.get(column, row));
      }
    }
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    IntervalAccumulator from = (IntervalAccumulator) other;
    for (int i = 0; i < count; i++) {
      counts[groups[i]] += from.counts[sources[i]];
      sums[groups[i]] = sums[groups[i]].plus(from.sums[sources[i]]);
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(type);
    for (int group = 0; group < groups; group++) {
      if (counts[group] == 0) {
        out.appendNull();
      } else {
        IntervalCodec.append(
            out,
            average
                ? IntervalArithmetic.divided(sums[group], (double) counts[group])
                : sums[group]);
      }
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return (long) counts.length * BYTES_PER_GROUP;
  }
}
