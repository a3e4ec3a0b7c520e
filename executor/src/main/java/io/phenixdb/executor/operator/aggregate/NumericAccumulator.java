package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.numeric.NumericArithmetic;
import io.phenixdb.executor.function.numeric.Variances;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;

/** SUM, AVG, variance and standard deviation with a result of type NUMERIC, from exact sums. */
final class NumericAccumulator implements AverageMerger.Averaging {
  private final AggregateFunction function;
  private final int argument;
  private final DataType type;
  private final boolean needsSquares;
  private final NumericSums sums = new NumericSums();
  private final NumericSums squares = new NumericSums();
  private long[] counts = new long[16];

  NumericAccumulator(AggregateFunction function, int argument, DataType type) {
    this.function = function;
    this.argument = argument;
    this.type = type;
    this.needsSquares = function != AggregateFunction.SUM && function != AggregateFunction.AVG;
  }

  /** Whether it computes a function. */
  static boolean computes(AggregateFunction function) {
    return switch (function) {
      case SUM, AVG, VAR_POP, VAR_SAMP, STDDEV_POP, STDDEV_SAMP -> true;
      default -> false;
    };
  }

  @Override
  public void ensure(int groups) {
    counts = Growth.to(counts, groups);
    sums.ensure(counts.length);
    if (needsSquares) {
      squares.ensure(counts.length);
    }
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector column = input.column(argument);
    for (int row = 0; row < input.size(); row++) {
      if (!column.isNull(row)) {
        Number value = NumericCodec.get(column, row);
        counts[groups[row]]++;
        sums.add(groups[row], value);
        if (needsSquares) {
          squares.add(groups[row], square(value));
        }
      }
    }
  }

  @Override
  public void addCount(int group, long more) {
    counts[group] += more;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    NumericAccumulator from = (NumericAccumulator) other;
    for (int i = 0; i < count; i++) {
      counts[groups[i]] += from.counts[sources[i]];
      sums.add(groups[i], from.sums.get(sources[i]));
      if (needsSquares) {
        squares.add(groups[i], from.squares.get(sources[i]));
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    boolean sample =
        function == AggregateFunction.VAR_SAMP || function == AggregateFunction.STDDEV_SAMP;
    ColumnBuilder out = new ColumnBuilder(type);
    for (int group = 0; group < groups; group++) {
      if (counts[group] <= (sample ? 1 : 0)) {
        out.appendNull();
      } else {
        NumericCodec.append(
            out,
            switch (function) {
              case SUM -> sums.get(group);
              case AVG ->
                  NumericArithmetic.divide(sums.get(group), BigDecimal.valueOf(counts[group]));
              default -> spread(group, sample);
            });
      }
    }
    return out.build();
  }

  /** Exact, since a variance is a small difference of such sums. */
  private static Number square(Number value) {
    return value instanceof BigDecimal finite
        ? finite.multiply(finite)
        : NumericArithmetic.multiply(value, value);
  }

  private Number spread(int group, boolean sample) {
    boolean root =
        function == AggregateFunction.STDDEV_POP || function == AggregateFunction.STDDEV_SAMP;
    return Variances.of(
        counts[group], sums.get(group), squares.get(group), new Variances.Kind(sample, root));
  }

  @Override
  public long sizeBytes() {
    return (long) counts.length * Long.BYTES + sums.sizeBytes() + squares.sizeBytes();
  }
}
