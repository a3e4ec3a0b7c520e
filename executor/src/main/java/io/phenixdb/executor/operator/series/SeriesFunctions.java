package io.phenixdb.executor.operator.series;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.operator.summary.CounterSpan;
import io.phenixdb.executor.operator.summary.CounterSpan.Increase;
import io.phenixdb.executor.operator.summary.DistinctSketch;
import io.phenixdb.executor.operator.summary.PercentileSketch;
import io.phenixdb.executor.operator.summary.Span;
import io.phenixdb.executor.operator.summary.Spans;
import io.phenixdb.executor.operator.summary.StateSpan;
import io.phenixdb.executor.operator.summary.Summary;
import io.phenixdb.executor.operator.summary.SummaryKind;
import io.phenixdb.executor.operator.summary.WeightedSpan;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.planner.catalog.builtin.TimeSeriesFunction;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The computations of the functions over series and their summaries. Stateless. */
public final class SeriesFunctions {
  private SeriesFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(TimeSeriesFunction function) {
    return switch (function) {
      case FORECAST_ROWS -> ForecastFunction::new;
      case TIME_LIKE -> args -> (row, out) -> out.appendLong(args.longAt(0, row));
      case APPROX_PERCENTILE ->
          args ->
              (row, out) ->
                  out.appendDouble(percentiles(args, 1, row).percentile(args.doubleAt(0, row)));
      case APPROX_PERCENTILE_RANK ->
          args ->
              (row, out) -> out.appendDouble(percentiles(args, 1, row).rank(args.doubleAt(0, row)));
      case NUM_VALS -> args -> (row, out) -> out.appendLong(percentiles(args, 0, row).count());
      case ERROR ->
          args -> (row, out) -> out.appendDouble(percentiles(args, 0, row).relativeError());
      case DISTINCT_COUNT -> args -> (row, out) -> out.appendLong(distinct(args, row).count());
      case AVERAGE -> args -> (row, out) -> appendAverage(span(args, 0, row), out);
      case INTEGRAL ->
          args ->
              (row, out) -> out.appendDouble(span(args, 0, row).area() / unitSeconds(args, row));
      case INTERPOLATED_AVERAGE -> args -> (row, out) -> appendAverage(inBucket(args, row), out);
      case DELTA ->
          args -> (row, out) -> out.appendDouble(counter(args, 0, row).increase().delta());
      case RATE -> args -> (row, out) -> appendRate(counter(args, 0, row).increase(), out);
      case TIME_DELTA ->
          args -> (row, out) -> out.appendDouble(counter(args, 0, row).increase().seconds());
      case NUM_ELEMENTS -> args -> (row, out) -> out.appendLong(counter(args, 0, row).samples());
      case NUM_CHANGES -> args -> (row, out) -> out.appendLong(counter(args, 0, row).changes());
      case NUM_RESETS -> args -> (row, out) -> out.appendLong(counter(args, 0, row).resets());
      case INTERPOLATED_DELTA ->
          args ->
              (row, out) ->
                  BoxedValues.append(
                      out,
                      increaseInBucket(args, row) instanceof Increase all ? all.delta() : null);
      case INTERPOLATED_RATE -> args -> (row, out) -> appendRate(increaseInBucket(args, row), out);
      case DURATION_IN ->
          args ->
              (row, out) ->
                  IntervalCodec.append(
                      out, Interval.ofMicros(states(args, 0, row).microsIn(args.string(1, row))));
      case INTERPOLATED_DURATION_IN -> args -> (row, out) -> appendDurationInBucket(args, row, out);
    };
  }

  private static Summary summary(SummaryKind kind, Arguments args, int argument, int row) {
    byte[] bytes = ((BytesColumn) args.column(argument)).get(args.position(argument, row));
    return kind.require(SummaryKind.decode(bytes));
  }

  private static PercentileSketch percentiles(Arguments args, int argument, int row) {
    return (PercentileSketch) summary(SummaryKind.PERCENTILES, args, argument, row);
  }

  private static DistinctSketch distinct(Arguments args, int row) {
    return (DistinctSketch) summary(SummaryKind.DISTINCT_VALUES, args, 0, row);
  }

  private static WeightedSpan span(Arguments args, int argument, int row) {
    return (WeightedSpan) ((Spans) summary(SummaryKind.TIME_WEIGHT, args, argument, row)).whole();
  }

  private static CounterSpan counter(Arguments args, int argument, int row) {
    return (CounterSpan) ((Spans) summary(SummaryKind.COUNTER, args, argument, row)).whole();
  }

  private static StateSpan states(Arguments args, int argument, int row) {
    return (StateSpan) ((Spans) summary(SummaryKind.STATES, args, argument, row)).whole();
  }

  private static void appendRate(@Nullable Increase increase, ColumnBuilder out) {
    if (increase == null || increase.seconds() == 0) {
      out.appendNull();
    } else {
      out.appendDouble(increase.delta() / increase.seconds());
    }
  }

  private static void appendAverage(@Nullable WeightedSpan span, ColumnBuilder out) {
    if (span == null || span.seconds() == 0) {
      out.appendNull();
    } else {
      out.appendDouble(span.area() / span.seconds());
    }
  }

  private static double unitSeconds(Arguments args, int row) {
    String unit = args.count() == 1 ? "second" : args.string(1, row);
    return switch (unit.toLowerCase(Locale.ROOT)) {
      case "microsecond", "microseconds" -> 1e-6;
      case "millisecond", "milliseconds" -> 1e-3;
      case "second", "seconds" -> 1;
      case "minute", "minutes" -> 60;
      case "hour", "hours" -> 3600;
      default ->
          throw Errors.invalidArgument(
              "INTEGRAL has no unit '"
                  + unit
                  + "'; write microsecond, millisecond, second, minute or hour");
    };
  }

  /** The span of INTERPOLATED_AVERAGE, drawn out to the ends of its bucket. */
  private static @Nullable WeightedSpan inBucket(Arguments args, int row) {
    return bucket(args, 1, row) instanceof Span.Bucket bucket
        ? span(args, 0, row)
            .within(
                bucket,
                has(args, 3, row) ? span(args, 3, row) : null,
                has(args, 4, row) ? span(args, 4, row) : null)
        : null;
  }

  private static @Nullable Increase increaseInBucket(Arguments args, int row) {
    return bucket(args, 1, row) instanceof Span.Bucket bucket
        ? counter(args, 0, row)
            .increase(
                bucket,
                has(args, 3, row) ? counter(args, 3, row) : null,
                has(args, 4, row) ? counter(args, 4, row) : null)
        : null;
  }

  private static void appendDurationInBucket(Arguments args, int row, ColumnBuilder out) {
    if (bucket(args, 2, row) instanceof Span.Bucket bucket) {
      StateSpan previous = has(args, 4, row) ? states(args, 4, row) : null;
      IntervalCodec.append(
          out,
          Interval.ofMicros(states(args, 0, row).microsIn(args.string(1, row), bucket, previous)));
    } else {
      out.appendNull();
    }
  }

  /** The bucket whose start and width are two arguments; null if any up to them is NULL. */
  private static Span.@Nullable Bucket bucket(Arguments args, int argument, int row) {
    if (IntStream.rangeClosed(0, argument + 1).anyMatch(each -> args.isNull(each, row))) {
      return null;
    }
    DataType type = args.type(argument);
    if (!Timeline.holds(type)) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the start of a bucket is a " + type + "; give a DATE or TIMESTAMP");
    }
    long start = new Timeline(type, ZoneOffset.UTC).clock(args.longAt(argument, row));
    boolean zoned = type.kind() == TypeKind.TIMESTAMP_TZ;
    try {
      return new Span.Bucket(
          start,
          IntervalArithmetic.shifted(
              start,
              args.interval(argument + 1, row),
              zoned ? args.context().zone() : ZoneOffset.UTC));
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(type);
    }
  }

  private static boolean has(Arguments args, int argument, int row) {
    return argument < args.count() && !args.isNull(argument, row);
  }
}
