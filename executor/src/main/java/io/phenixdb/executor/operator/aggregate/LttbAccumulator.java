package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.summary.SeriesPoints;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * LTTB(time, value, points): the points of a series that best keep the shape of its chart. Rows
 * with NULL, NaN or an infinite value do not count.
 *
 * <p>Source: S. Steinarsson, Downsampling Time Series for Visual Representation, 2013 (Largest
 * Triangle Three Buckets). The first and the last point stay. The others are divided into buckets
 * with equal numbers of points. Each bucket keeps the point that makes the largest triangle with
 * the point kept before and the mean of the next bucket.
 */
final class LttbAccumulator implements Accumulator {
  private static final int MIN_POINTS = 3;

  private final AggregateCall call;
  private @Nullable SeriesPoints[] series = new SeriesPoints[16];
  private long[] wanted = new long[16];
  private long bytes;

  LttbAccumulator(AggregateCall call) {
    this.call = call;
  }

  @Override
  public void ensure(int groups) {
    series = Growth.to(series, groups);
    wanted = Growth.to(wanted, groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    LongColumn times = (LongColumn) input.column(call.arguments().get(0));
    ColumnVector values = input.column(call.arguments().get(1));
    LongColumn counts = (LongColumn) input.column(call.arguments().get(2));
    for (int row = 0; row < input.size(); row++) {
      if (!times.isNull(row)
          && !values.isNull(row)
          && !counts.isNull(row)
          && Double.isFinite(Doubles.get(values, row))) {
        SeriesPoints points = of(groups[row], counts.get(row));
        bytes -= points.sizeBytes();
        points.add(times.get(row), Doubles.get(values, row));
        bytes += points.sizeBytes();
      }
    }
  }

  private SeriesPoints of(int group, long count) {
    SeriesPoints points = series[group];
    if (count < MIN_POINTS || (points != null && count != wanted[group])) {
      throw Errors.invalidArgument(
          "LTTB cannot keep " + count + " points; give one number of at least 3 for all rows");
    }
    if (points == null) {
      points = new SeriesPoints();
      series[group] = points;
      wanted[group] = count;
      bytes += points.sizeBytes();
    }
    return points;
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int group = 0; group < groups; group++) {
      if (!(series[group] instanceof SeriesPoints points)) {
        out.appendNull();
        continue;
      }
      points.sort();
      for (int kept : kept(points, (int) Math.min(wanted[group], points.size()))) {
        Object[] fields = {points.time(kept), points.value(kept)};
        byte[] row = RowCodec.box(fields, out.elements().type());
        out.elements().appendBytes(row, 0, row.length);
      }
      out.endArray();
    }
    return out.build();
  }

  /** The positions of so many of some sorted points. */
  private static int[] kept(SeriesPoints points, int count) {
    int size = points.size();
    if (count == size) {
      return IntStream.range(0, size).toArray();
    }
    // Bucket i begins at starts[i]. The last one has only the last point.
    int[] starts =
        IntStream.range(0, count)
            .map(i -> (int) Math.min(size, 1 + (long) i * (size - 2) / (count - 2)))
            .toArray();
    int[] kept = new int[count];
    for (int i = 1; i < count - 1; i++) {
      kept[i] = largestTriangle(points, kept[i - 1], starts[i - 1], starts[i], starts[i + 1]);
    }
    kept[count - 1] = size - 1;
    return kept;
  }

  /** The best point of {@code [from, to)}, where the next bucket is {@code [to, nextEnd)}. */
  private static int largestTriangle(
      SeriesPoints points, int previous, int from, int to, int nextEnd) {
    double sumX = 0;
    double sumY = 0;
    for (int i = to; i < nextEnd; i++) {
      sumX += (double) points.time(i) - points.time(previous);
      sumY += points.value(i) - points.value(previous);
    }
    int best = from;
    double largest = -1;
    for (int i = from; i < to; i++) {
      // The sums stand for the mean, because a common factor does not change which is largest.
      double area =
          Math.abs(
              sumX * (points.value(i) - points.value(previous))
                  - sumY * ((double) points.time(i) - points.time(previous)));
      if (area > largest) {
        largest = area;
        best = i;
      }
    }
    return best;
  }

  @Override
  public long sizeBytes() {
    return bytes + 16L * series.length;
  }
}
