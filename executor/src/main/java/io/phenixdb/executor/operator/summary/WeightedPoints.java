package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The points of one series, which come in any order and are kept until they are written as a {@link
 * WeightedSpan}. Points of one time count as their mean.
 */
public final class WeightedPoints implements Summary {
  private final Weighting weighting;
  private long[] times = new long[4];
  private double[] values = new double[4];
  private int size;

  /** No points yet; one has to be added before it is written. */
  public WeightedPoints(Weighting weighting) {
    this.weighting = weighting;
  }

  /** Adds a value at a time, in microseconds since 1970. */
  public void add(long micros, double value) {
    if (size == times.length) {
      times = Arrays.copyOf(times, 2 * size);
      values = Arrays.copyOf(values, 2 * size);
    }
    times[size] = micros;
    values[size++] = value + 0.0; // -0 is 0
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.TIME_WEIGHT;
  }

  @Override
  public void merge(Summary summary) {
    WeightedPoints other = (WeightedPoints) summary;
    weighting.require(other.weighting);
    for (int i = 0; i < other.size; i++) {
      add(other.times[i], other.values[i]);
    }
  }

  @Override
  public void write(ByteWriter out) {
    int[] order = order();
    WeightedSpan span = null;
    for (int from = 0, to = 0; from < size; from = to) {
      long micros = times[order[from]];
      double sum = 0;
      while (to < size && times[order[to]] == micros) {
        sum += values[order[to++]];
      }
      WeightedSpan point =
          WeightedSpan.of(weighting, new WeightedSpan.Point(micros, sum / (to - from)));
      span = span == null ? point : span.then(point);
    }
    Objects.requireNonNull(span).write(out);
  }

  /** By time, and then by value, so that sums are rounded in one way. */
  private int[] order() {
    Batch points =
        Batch.of(
            size,
            new LongColumn(DataType.BIGINT, times, null, size),
            new DoubleColumn(DataType.DOUBLE, values, null, size));
    List<SortKey> keys = List.of(new SortKey(0, false, false), new SortKey(1, false, false));
    return RowSorter.sort(
        points, new RowComparator(keys, List.of(DataType.BIGINT, DataType.DOUBLE)));
  }

  @Override
  public long sizeBytes() {
    return 64 + 16L * times.length;
  }
}
