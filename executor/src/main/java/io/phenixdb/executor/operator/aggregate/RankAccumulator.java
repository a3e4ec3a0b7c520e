package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import java.util.List;

/**
 * Aggregates that depend on the order of all values: MODE, MEDIAN, PERCENTILE_CONT and
 * PERCENTILE_DISC. The values are kept until the end.
 */
final class RankAccumulator implements Accumulator {
  private final AggregateCall call;
  private final int column;
  private final boolean descending;
  private final DataType valueType;
  private final GroupedValues values;

  /** The fraction of each group; unused by MEDIAN and MODE. */
  private double[] fractions = new double[0];

  RankAccumulator(AggregateCall call, List<DataType> inputTypes) {
    this.call = call;
    boolean ordered = takesFraction();
    if (ordered && call.ordering().size() != 1) {
      throw Errors.notSupported(call.function() + " takes one ORDER BY key in WITHIN GROUP");
    }
    this.column = ordered ? call.ordering().getFirst().column() : call.arguments().getFirst();
    this.descending = !call.ordering().isEmpty() && call.ordering().getFirst().descending();
    this.valueType = inputTypes.get(column);
    this.values = new GroupedValues(valueType);
  }

  @Override
  public void ensure(int groups) {
    fractions = Growth.to(fractions, groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    if (takesFraction()) {
      ColumnVector given = input.column(call.arguments().getFirst());
      for (int row = 0; row < input.size(); row++) {
        double fraction = Doubles.get(given, row);
        if (!(fraction >= 0 && fraction <= 1)) {
          throw Errors.invalidArgument(
              call.function() + "(" + fraction + "): the fraction must be between 0 and 1");
        }
        fractions[groups[row]] = fraction;
      }
    }
    values.add(input.column(column), groups, input.size());
  }

  private boolean takesFraction() {
    return call.function() == AggregateFunction.PERCENTILE_CONT
        || call.function() == AggregateFunction.PERCENTILE_DISC;
  }

  private double fraction(int group) {
    return takesFraction() ? fractions[group] : 0.5;
  }

  @Override
  public boolean merges() {
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    RankAccumulator from = (RankAccumulator) other;
    if (from.values.sizeBytes() > 0) {
      for (int i = 0; i < count; i++) {
        /* The side that has seen no row of the group has 0. */
        fractions[groups[i]] = Math.max(fractions[groups[i]], from.fractions[i]);
      }
      values.addAll(from.values, groups);
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    int[] starts = values.starts(groups);
    return call.function() == AggregateFunction.MODE ? modes(starts) : percentiles(starts);
  }

  private ColumnVector percentiles(int[] starts) {
    int groups = starts.length - 1;
    boolean discrete = call.function() == AggregateFunction.PERCENTILE_DISC;
    int[] neighbours = new int[2 * groups];
    for (int group = 0; group < groups; group++) {
      int count = starts[group + 1] - starts[group];
      int rank =
          discrete
              ? Math.max(0, (int) Math.ceil(fraction(group) * count) - 1)
              : (int) (fraction(group) * (count - 1));
      neighbours[2 * group] = count == 0 ? -1 : starts[group] + rank;
      neighbours[2 * group + 1] = count == 0 ? -1 : starts[group] + Math.min(count - 1, rank + 1);
    }
    ColumnVector selected = values.select(starts, neighbours, descending);
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int group = 0; group < groups; group++) {
      int count = starts[group + 1] - starts[group];
      if (count == 0) {
        out.appendNull();
      } else if (discrete) {
        out.appendFrom(selected, 2 * group);
      } else if (IntervalCodec.isInterval(valueType)) {
        Interval low = IntervalCodec.get(selected, 2 * group);
        Interval gap = IntervalCodec.get(selected, 2 * group + 1).minus(low);
        IntervalCodec.append(
            out, low.plus(IntervalArithmetic.times(gap, fraction(group) * (count - 1) % 1)));
      } else {
        double low = Doubles.get(selected, 2 * group);
        double high = Doubles.get(selected, 2 * group + 1);
        double rest = fraction(group) * (count - 1) % 1;
        Doubles.append(out, rest == 0 ? low : low + (high - low) * rest);
      }
    }
    return out.build();
  }

  private ColumnVector modes(int[] starts) {
    ColumnVector sorted = values.sorted(descending);
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int group = 0; group < starts.length - 1; group++) {
      if (starts[group] == starts[group + 1]) {
        out.appendNull();
      } else {
        out.appendFrom(sorted, mostFrequent(sorted, starts[group], starts[group + 1]));
      }
    }
    return out.build();
  }

  /** The first position of the longest run of equal values. */
  private int mostFrequent(ColumnVector sorted, int from, int to) {
    ValueOrder compare = ValueOrder.of(valueType);
    int best = from;
    int bestLength = 0;
    int start = from;
    for (int i = from + 1; i <= to; i++) {
      if (i == to || compare.compare(sorted, start, sorted, i) != 0) {
        if (i - start > bestLength) {
          best = start;
          bestLength = i - start;
        }
        start = i;
      }
    }
    return best;
  }

  @Override
  public long sizeBytes() {
    return values.sizeBytes();
  }
}
