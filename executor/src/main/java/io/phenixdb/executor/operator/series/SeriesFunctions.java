package io.phenixdb.executor.operator.series;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.operator.summary.DistinctSketch;
import io.phenixdb.executor.operator.summary.PercentileSketch;
import io.phenixdb.executor.operator.summary.Summary;
import io.phenixdb.executor.operator.summary.SummaryKind;
import io.phenixdb.executor.operator.summary.WeightedSpan;
import io.phenixdb.executor.operator.summary.WeightedSpans;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.TimeSeriesFunction;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneOffset;
import java.util.Locale;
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
    return ((WeightedSpans) summary(SummaryKind.TIME_WEIGHT, args, argument, row)).whole();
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
    if (args.isNull(0, row) || args.isNull(1, row) || args.isNull(2, row)) {
      return null;
    }
    DataType type = args.type(1);
    if (!Timeline.holds(type)) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the start of INTERPOLATED_AVERAGE is a " + type + "; give a DATE or TIMESTAMP");
    }
    long start = new Timeline(type, ZoneOffset.UTC).clock(args.longAt(1, row));
    boolean zoned = type.kind() == TypeKind.TIMESTAMP_TZ;
    long end;
    try {
      end =
          IntervalArithmetic.shifted(
              start, args.interval(2, row), zoned ? args.context().zone() : ZoneOffset.UTC);
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(type);
    }
    return span(args, 0, row).within(start, end, neighbour(args, 3, row), neighbour(args, 4, row));
  }

  private static @Nullable WeightedSpan neighbour(Arguments args, int argument, int row) {
    return argument >= args.count() || args.isNull(argument, row)
        ? null
        : span(args, argument, row);
  }
}
