package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;

/** SUM and AVG of INTERVAL, field by field. */
final class IntervalAccumulator implements AverageMerger.Averaging {
  private static final int BYTES_PER_GROUP = 2 * Long.BYTES + 2 * Integer.BYTES;

  private final int argument;
  private final DataType type;
  private final boolean average;
  private long[] counts = new long[16];
  private int[] months = new int[16];
  private int[] days = new int[16];
  private long[] micros = new long[16];

  IntervalAccumulator(int argument, DataType type, boolean average) {
    this.argument = argument;
    this.type = type;
    this.average = average;
  }

  @Override
  public void ensure(int groups) {
    counts = Growth.to(counts, groups);
    months = Growth.to(months, groups);
    days = Growth.to(days, groups);
    micros = Growth.to(micros, groups);
  }

  private Interval sum(int group) {
    return new Interval(months[group], days[group], micros[group]);
  }

  private void addToSum(int group, Interval value) {
    Interval sum = sum(group).plus(value);
    months[group] = sum.months();
    days[group] = sum.days();
    micros[group] = sum.micros();
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector column = input.column(argument);
    for (int row = 0; row < input.size(); row++) {
      if (!column.isNull(row)) {
        counts[groups[row]]++;
        addToSum(groups[row], IntervalCodec.get(column, row));
      }
    }
  }

  @Override
  public void addCount(int group, long more) {
    counts[group] += more;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    IntervalAccumulator from = (IntervalAccumulator) other;
    for (int i = 0; i < count; i++) {
      counts[groups[i]] += from.counts[sources[i]];
      addToSum(groups[i], from.sum(sources[i]));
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
            average ? IntervalArithmetic.divided(sum(group), (double) counts[group]) : sum(group));
      }
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return (long) counts.length * BYTES_PER_GROUP;
  }
}
