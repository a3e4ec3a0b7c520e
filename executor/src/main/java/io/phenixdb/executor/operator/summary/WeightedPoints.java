package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteWriter;

/**
 * The points of one series, which are kept until they are written as a {@link WeightedSpan}. Points
 * of one time count as their mean.
 */
public final class WeightedPoints implements Summary {
  private final Weighting weighting;
  private final SeriesPoints points = new SeriesPoints();

  /** No points yet; one has to be added before it is written. */
  public WeightedPoints(Weighting weighting) {
    this.weighting = weighting;
  }

  /** Adds a value at a time, in microseconds since 1970. */
  public void add(long micros, double value) {
    points.add(micros, value);
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.TIME_WEIGHT;
  }

  @Override
  public void merge(Summary summary) {
    WeightedPoints other = (WeightedPoints) summary;
    weighting.require(other.weighting);
    points.addAll(other.points);
  }

  @Override
  public void write(ByteWriter out) {
    points.fold(this::mean).write(out);
  }

  private Span mean(int from, int to) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += points.value(i);
    }
    return WeightedSpan.of(weighting, new WeightedSpan.Point(points.time(from), sum / (to - from)));
  }

  @Override
  public long sizeBytes() {
    return points.sizeBytes();
  }
}
