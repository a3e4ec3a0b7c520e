package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.number.IntegerFunctions;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * HISTOGRAM(value, min, max, buckets): how many values lie below the minimum, in each of the
 * buckets of WIDTH_BUCKET, and at or above the maximum. Rows with NULL or NaN do not count.
 */
final class HistogramAccumulator implements Accumulator {
  private static final int MAX_BUCKETS = 1_000_000;

  private final AggregateCall call;
  private long[] @Nullable [] counts = new long[16][];
  private long bytes;

  HistogramAccumulator(AggregateCall call) {
    this.call = call;
  }

  @Override
  public void ensure(int groups) {
    counts = Growth.to(counts, groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    Batch arguments = input.project(call.arguments().stream().mapToInt(each -> each).toArray());
    for (int row = 0; row < input.size(); row++) {
      double value = arguments.hasNullAt(row) ? Double.NaN : Doubles.get(arguments.column(0), row);
      if (!Double.isNaN(value)) {
        long buckets = ((LongColumn) arguments.column(3)).get(row);
        long[] ofGroup = of(groups[row], buckets);
        double min = Doubles.get(arguments.column(1), row);
        double max = Doubles.get(arguments.column(2), row);
        if (!(min < max && Double.isFinite(min) && Double.isFinite(max))) {
          throw Errors.invalidArgument(
              "HISTOGRAM has the bounds " + min + " and " + max + "; give finite ones that ascend");
        }
        ofGroup[(int) IntegerFunctions.bucket(value, min, max, buckets)]++;
      }
    }
  }

  private long[] of(int group, long buckets) {
    long[] known = counts[group];
    if (buckets < 1 || buckets > MAX_BUCKETS || (known != null && known.length != buckets + 2)) {
      throw Errors.invalidArgument(
          "HISTOGRAM cannot have %s buckets; give one number from 1 to %s for all rows"
              .formatted(buckets, MAX_BUCKETS));
    }
    if (known == null) {
      known = new long[(int) buckets + 2];
      counts[group] = known;
      bytes += 16 + 8L * known.length;
    }
    return known;
  }

  @Override
  public boolean merges() {
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    for (int i = 0; i < count; i++) {
      if (((HistogramAccumulator) other).counts[i] instanceof long[] more) {
        long[] sums = of(groups[i], more.length - 2L);
        Arrays.setAll(sums, bucket -> sums[bucket] + more[bucket]);
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int group = 0; group < groups; group++) {
      if (counts[group] instanceof long[] ofGroup) {
        for (long count : ofGroup) {
          Integers.check(count, out.elements().type());
          out.elements().appendLong(count);
        }
        out.endArray();
      } else {
        out.appendNull();
      }
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return bytes + 8L * counts.length;
  }
}
