package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.operator.summary.WeightedSpan.Point;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * A counter from its first sample to its last. A sample below the one before it is a reset to 0.
 *
 * @param lost the sum of the values just before the resets
 * @param changes how many samples differ from the one before them
 */
public record CounterSpan(
    Point first, Point last, double lost, long samples, long changes, long resets) implements Span {

  /** An increase, and the time that it took. */
  public record Increase(double delta, double seconds) {}

  static CounterSpan of(long micros, double value) {
    Point point = new Point(micros, value);
    return new CounterSpan(point, point, 0, 1, 0, 0);
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.COUNTER;
  }

  @Override
  public long firstMicros() {
    return first.micros();
  }

  @Override
  public long lastMicros() {
    return last.micros();
  }

  @Override
  public Span then(Span later) {
    requireBefore(later);
    CounterSpan next = (CounterSpan) later;
    boolean reset = next.first.value() < last.value();
    return new CounterSpan(
        first,
        next.last,
        lost + (reset ? last.value() : 0) + next.lost,
        samples + next.samples,
        changes + (next.first.value() == last.value() ? 0 : 1) + next.changes,
        resets + (reset ? 1 : 0) + next.resets);
  }

  /** The increase from the first sample to the last. */
  public Increase increase() {
    return new Increase(last.value() - first.value() + lost, first.secondsTo(last));
  }

  /** The increase up to those ends of a bucket that have a neighbour, interpolated linearly. */
  public Increase increase(
      Bucket bucket, @Nullable CounterSpan previous, @Nullable CounterSpan next) {
    requireIn(bucket, previous, next);
    double before = previous == null ? 0 : new Point(bucket.startMicros(), 0).secondsTo(first);
    double after = next == null ? 0 : last.secondsTo(new Point(bucket.endMicros(), 0));
    return new Increase(
        increase().delta()
            + (previous == null ? 0 : before * rate(previous.last, first))
            + (next == null ? 0 : after * rate(last, next.first)),
        before + increase().seconds() + after);
  }

  private static double rate(Point from, Point to) {
    return (to.value() - (to.value() < from.value() ? 0 : from.value())) / from.secondsTo(to);
  }

  @Override
  public void write(ByteWriter out) {
    out.putLongs(new long[] {first.micros(), last.micros()}, 0, 2);
    out.putDoubles(new double[] {first.value(), last.value(), lost}, 0, 3);
    out.putVarLong(samples);
    out.putVarLong(changes);
    out.putVarLong(resets);
  }

  static CounterSpan read(ByteReader in) {
    long[] times = in.getLongs(2);
    double[] numbers = in.getDoubles(3);
    long samples = in.getVarLong();
    long changes = in.getVarLong();
    long resets = in.getVarLong();
    SummaryKind.check(
        times[0] <= times[1] && samples > changes && changes >= resets && resets >= 0);
    return new CounterSpan(
        new Point(times[0], numbers[0]),
        new Point(times[1], numbers[1]),
        numbers[2],
        samples,
        changes,
        resets);
  }
}
