package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.series.Timeline;
import io.phenixdb.executor.operator.summary.CounterPoints;
import io.phenixdb.executor.operator.summary.DistinctSketch;
import io.phenixdb.executor.operator.summary.PercentileSketch;
import io.phenixdb.executor.operator.summary.StatePoints;
import io.phenixdb.executor.operator.summary.Summary;
import io.phenixdb.executor.operator.summary.SummaryKind;
import io.phenixdb.executor.operator.summary.ValueHash;
import io.phenixdb.executor.operator.summary.WeightedPoints;
import io.phenixdb.executor.operator.summary.Weighting;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * The aggregates that keep a {@link Summary} a group, and give its bytes or an estimate from it.
 * Rows with a NULL argument do not count. Options such as a size or a method are taken from a
 * group's first row.
 */
final class SummaryAccumulator implements Accumulator {
  private final AggregateCall call;
  private @Nullable Summary[] summaries = new Summary[16];

  /** Of APPROX_QUANTILE. */
  private double[] fractions = new double[16];

  private long bytes;

  SummaryAccumulator(AggregateCall call) {
    this.call = call;
  }

  @Override
  public void ensure(int groups) {
    summaries = Growth.to(summaries, groups);
    fractions = Growth.to(fractions, groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector[] arguments =
        call.arguments().stream().map(input::column).toArray(ColumnVector[]::new);
    for (int row = 0; row < input.size(); row++) {
      if (!hasNull(arguments, row)) {
        int group = groups[row];
        bytes -= sizeBytes(group);
        summaries[group] = with(group, arguments, row);
        bytes += sizeBytes(group);
      }
    }
  }

  private static boolean hasNull(ColumnVector[] arguments, int row) {
    for (ColumnVector argument : arguments) {
      if (argument.isNull(row)) {
        return true;
      }
    }
    return false;
  }

  private long sizeBytes(int group) {
    Summary summary = summaries[group];
    return summary == null ? 0 : summary.sizeBytes();
  }

  /** The summary of a group with one more row. */
  private @Nullable Summary with(int group, ColumnVector[] arguments, int row) {
    Summary summary = summaries[group];
    return switch (call.function()) {
      case PERCENTILE_AGG -> withNumber(summary, Doubles.get(arguments[0], row));
      case APPROX_QUANTILE -> {
        if (summary == null) {
          fractions[group] = Doubles.get(arguments[1], row);
        }
        yield withNumber(summary, Doubles.get(arguments[0], row));
      }
      case HYPERLOGLOG, APPROX_COUNT_DISTINCT -> withDistinct(summary, arguments, row);
      case TIME_WEIGHT -> withPoint(summary, arguments, row);
      case COUNTER_AGG -> withSample(summary, arguments, row);
      case STATE_AGG -> withState(summary, arguments, row);
      case ROLLUP -> merged(summary, SummaryKind.decode(((BytesColumn) arguments[0]).get(row)));
      default -> throw new IllegalStateException(call.function() + " makes no summary");
    };
  }

  private static @Nullable Summary withNumber(@Nullable Summary summary, double value) {
    if (Double.isNaN(value)) {
      return summary;
    }
    PercentileSketch sketch = summary == null ? new PercentileSketch() : (PercentileSketch) summary;
    sketch.add(value);
    return sketch;
  }

  private Summary withDistinct(@Nullable Summary summary, ColumnVector[] arguments, int row) {
    boolean sized = call.function() == AggregateFunction.HYPERLOGLOG && arguments.length > 1;
    int first = sized ? 1 : 0;
    long hash = ValueHash.of(arguments[first], row);
    for (int i = first + 1; i < arguments.length; i++) {
      hash = ValueHash.both(hash, ValueHash.of(arguments[i], row));
    }
    DistinctSketch sketch =
        summary == null
            ? new DistinctSketch(
                sized ? ((LongColumn) arguments[0]).get(row) : DistinctSketch.DEFAULT_REGISTERS)
            : (DistinctSketch) summary;
    sketch.add(hash);
    return sketch;
  }

  private static Summary withPoint(@Nullable Summary summary, ColumnVector[] arguments, int row) {
    WeightedPoints points =
        summary == null
            ? new WeightedPoints(Weighting.named(((BytesColumn) arguments[0]).string(row)))
            : (WeightedPoints) summary;
    points.add(micros(arguments[1], row), Doubles.get(arguments[2], row));
    return points;
  }

  /** Prometheus marks the end of a series with NaN. */
  private static @Nullable Summary withSample(
      @Nullable Summary summary, ColumnVector[] arguments, int row) {
    double value = Doubles.get(arguments[1], row);
    if (Double.isNaN(value)) {
      return summary;
    }
    CounterPoints points = summary == null ? new CounterPoints() : (CounterPoints) summary;
    points.add(finiteMicros(arguments[0], row), value);
    return points;
  }

  private static Summary withState(@Nullable Summary summary, ColumnVector[] arguments, int row) {
    StatePoints points = summary == null ? new StatePoints() : (StatePoints) summary;
    points.add(finiteMicros(arguments[0], row), ((BytesColumn) arguments[1]).string(row));
    return points;
  }

  private static long micros(ColumnVector times, int row) {
    return new Timeline(times.type(), ZoneOffset.UTC).clock(((LongColumn) times).get(row));
  }

  private static long finiteMicros(ColumnVector times, int row) {
    if (Infinity.is(times.type().kind(), ((LongColumn) times).get(row))) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "a series cannot have an infinite time; exclude it with isfinite");
    }
    return micros(times, row);
  }

  private static Summary merged(@Nullable Summary summary, Summary more) {
    if (summary == null) {
      return more;
    }
    summary.merge(summary.kind().require(more));
    return summary;
  }

  @Override
  public boolean merges() {
    return true;
  }

  /** The other's summaries may be taken over. */
  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    SummaryAccumulator from = (SummaryAccumulator) other;
    for (int i = 0; i < count; i++) {
      Summary more = from.summaries[i];
      int group = groups[i];
      if (more != null) {
        fractions[group] = summaries[group] == null ? from.fractions[i] : fractions[group];
        bytes -= sizeBytes(group);
        summaries[group] = merged(summaries[group], more);
        bytes += sizeBytes(group);
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int group = 0; group < groups; group++) {
      Summary summary = summaries[group];
      if (call.function() == AggregateFunction.APPROX_COUNT_DISTINCT) {
        out.appendLong(summary == null ? 0 : ((DistinctSketch) summary).count());
      } else if (summary == null) {
        out.appendNull();
      } else if (call.function() == AggregateFunction.APPROX_QUANTILE) {
        out.appendDouble(((PercentileSketch) summary).percentile(fractions[group]));
      } else {
        byte[] encoded = SummaryKind.encode(summary);
        out.appendBytes(encoded, 0, encoded.length);
      }
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return bytes + 16L * summaries.length;
  }
}
