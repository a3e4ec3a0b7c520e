package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * A series from its first point to its last, as far as a time-weighted average needs it.
 *
 * @param area the integral between the two, in values times seconds
 */
public record WeightedSpan(Weighting weighting, Point first, Point last, double area)
    implements Span {

  /** A value at a time, in microseconds since 1970. */
  public record Point(long micros, double value) {
    double secondsTo(Point later) {
      // Both may lie at the ends of the range of long.
      long span = later.micros - micros;
      return (span < 0 ? (double) later.micros - micros : span) / 1e6;
    }
  }

  /** The span of a single point. */
  static WeightedSpan of(Weighting weighting, Point point) {
    return new WeightedSpan(weighting, point, point, 0);
  }

  /** The time from the first point to the last. */
  public double seconds() {
    return first.secondsTo(last);
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.TIME_WEIGHT;
  }

  @Override
  public long firstMicros() {
    return first.micros;
  }

  @Override
  public long lastMicros() {
    return last.micros;
  }

  @Override
  public Span then(Span later) {
    requireBefore(later);
    WeightedSpan next = (WeightedSpan) later;
    double between = weighting.area(last, next.first);
    return new WeightedSpan(weighting, first, next.last, area + between + next.area);
  }

  @Override
  public void requireBefore(Span next) {
    weighting.require(((WeightedSpan) next).weighting);
    Span.super.requireBefore(next);
  }

  /**
   * This span extended to the bounds of its bucket, interpolated from its neighbours; 22023 if it
   * or they are misplaced.
   */
  public WeightedSpan within(
      Bucket bucket, @Nullable WeightedSpan previous, @Nullable WeightedSpan next) {
    requireIn(bucket, previous, next);
    long startMicros = bucket.startMicros();
    long endMicros = bucket.endMicros();
    Point start = first;
    if (previous != null) {
      start = weighting.between(previous.last, first, startMicros);
    }
    Point end = weighting == Weighting.LOCF ? new Point(endMicros, last.value) : last;
    if (next != null) {
      end = weighting.between(last, next.first, endMicros);
    }
    double all = weighting.area(start, first) + area + weighting.area(last, end);
    return new WeightedSpan(weighting, start, end, all);
  }

  @Override
  public void write(ByteWriter out) {
    out.putByte(weighting == Weighting.LOCF ? 0 : 1);
    out.putLongs(new long[] {first.micros, last.micros}, 0, 2);
    out.putDoubles(new double[] {first.value, last.value, area}, 0, 3);
  }

  static WeightedSpan read(ByteReader in) {
    int method = in.getByte();
    long[] times = in.getLongs(2);
    double[] numbers = in.getDoubles(3);
    SummaryKind.check((method == 0 || method == 1) && times[0] <= times[1]);
    return new WeightedSpan(
        method == 0 ? Weighting.LOCF : Weighting.LINEAR,
        new Point(times[0], numbers[0]),
        new Point(times[1], numbers[1]),
        numbers[2]);
  }
}
