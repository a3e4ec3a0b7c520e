package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;

/** MERGE_AVG: combines partial sums and counts into an average. */
final class AverageMerger implements DecomposableAccumulator {
  private final Averaging average;
  private final int countColumn;

  /** An accumulator of AVG that can take a value for the sum of several. */
  interface Averaging extends DecomposableAccumulator {
    /** Raises the number of values that a group's sum is divided by. */
    void addCount(int group, long more);
  }

  /** Merges by an accumulator that averages the column of the sums. */
  AverageMerger(Averaging average, int countColumn) {
    this.average = average;
    this.countColumn = countColumn;
  }

  @Override
  public void ensure(int groups) {
    average.ensure(groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    average.add(input, groups);
    LongColumn counts = (LongColumn) input.column(countColumn);
    for (int row = 0; row < input.size(); row++) {
      // A sum has been counted as one value, and that of no values is NULL.
      average.addCount(groups[row], Math.max(0, counts.get(row) - 1));
    }
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    average.merge(((AverageMerger) other).average, sources, groups, count);
  }

  @Override
  public ColumnVector finish(int groups) {
    return average.finish(groups);
  }

  @Override
  public long sizeBytes() {
    return average.sizeBytes();
  }
}
