package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteWriter;

/**
 * The samples of one counter, which are kept until they are written as a {@link CounterSpan}. Of
 * the samples of one time, the largest counts.
 */
public final class CounterPoints implements Summary {
  private final SeriesPoints points = new SeriesPoints();

  /** Adds a value that is not NaN at a time, in microseconds since 1970. */
  public void add(long micros, double value) {
    points.add(micros, value);
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.COUNTER;
  }

  @Override
  public void merge(Summary other) {
    points.addAll(((CounterPoints) other).points);
  }

  @Override
  public void write(ByteWriter out) {
    points.fold((from, to) -> CounterSpan.of(points.time(from), points.value(to - 1))).write(out);
  }

  @Override
  public long sizeBytes() {
    return points.sizeBytes();
  }
}
