package io.phenixdb.executor.operator.series;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of FORECAST for one series, as a JSON array of objects that the planner takes apart.
 * Confined to one batch.
 */
final class ForecastFunction implements RowFunction {
  private static final int TIMES = 0;
  private static final int VALUES = 1;
  private static final int HORIZON = 2;
  private static final int LEVEL = 3;
  private static final int SEASON = 4;

  private final Arguments args;

  ForecastFunction(Arguments args) {
    this.args = args;
  }

  @Override
  public void apply(int row, ColumnBuilder out) {
    double level = args.isNull(LEVEL, row) ? Double.NaN : args.doubleAt(LEVEL, row);
    if (!(level > 0 && level < 1)) {
      throw Errors.invalidArgument(
          "the level of FORECAST must lie between 0 and 1; write level => 0.95");
    }
    Length season = args.count() > SEASON ? length(SEASON, row, "season") : null;
    Forecaster forecaster =
        new Forecaster(
            length(HORIZON, row, "horizon"), season, level, args.context()::checkCancelled);
    Forecast forecast = args.isNull(TIMES, row) ? null : forecast(forecaster, row);
    out.appendString(forecast == null ? "[]" : rows(forecast).toString());
  }

  private Length length(int argument, int row, String name) {
    if (args.type(argument).is(ExtendedKind.INTERVAL) && !args.isNull(argument, row)) {
      Interval interval = args.interval(argument, row);
      if (interval.signum() > 0 && (interval.months() == 0 || interval.dayTimeMicros() == 0)) {
        return interval.months() == 0
            ? new Length(interval.dayTimeMicros(), Length.Unit.MICROS)
            : new Length(interval.months(), Length.Unit.MONTHS);
      }
    }
    Length.Unit unit =
        switch (args.type(argument).kind()) {
          case TINYINT, SMALLINT, INTEGER, BIGINT -> Length.Unit.STEPS;
          case INTERVAL_MICROS -> Length.Unit.MICROS;
          case INTERVAL_MONTH -> Length.Unit.MONTHS;
          default -> null;
        };
    if (unit == null || args.isNull(argument, row) || args.longAt(argument, row) <= 0) {
      throw Errors.invalidArgument(
          "the "
              + name
              + " of FORECAST is a number of steps or an interval, above 0; write 24 or"
              + " INTERVAL '1' DAY");
    }
    return new Length(args.longAt(argument, row), unit);
  }

  private @Nullable Forecast forecast(Forecaster forecaster, int row) {
    ArrayColumn timeArrays = args.arrays(TIMES);
    DataType type = timeArrays.elements().type();
    if (!Timeline.holds(type)) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the time of FORECAST is a " + type + "; name a column of DATE or TIMESTAMP");
    }
    LongColumn times = (LongColumn) timeArrays.elements();
    DoubleColumn values = (DoubleColumn) args.arrays(VALUES).elements();
    int from = timeArrays.offsets()[args.position(TIMES, row)];
    int shift = args.arrays(VALUES).offsets()[args.position(VALUES, row)] - from;
    int[] measured =
        IntStream.range(from, timeArrays.offsets()[args.position(TIMES, row) + 1])
            .filter(i -> !times.isNull(i) && !values.isNull(i + shift))
            .filter(i -> Double.isFinite(values.get(i + shift)))
            .toArray();
    try {
      return forecaster.of(
          new Timeline(type, args.context().zone()),
          Arrays.stream(measured).mapToLong(times::get).toArray(),
          Arrays.stream(measured).mapToDouble(i -> values.get(i + shift)).toArray());
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(type);
    }
  }

  private static ArrayNode rows(Forecast forecast) {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    for (Forecast.Point point : forecast.points()) {
      ObjectNode row = rows.addObject();
      row.put("time", point.time());
      put(row, "forecast", point.value());
      put(row, "lower_bound", point.value() - point.radius());
      put(row, "upper_bound", point.value() + point.radius());
      put(row, "naive", point.naive());
      row.put("beats_naive", forecast.beatsNaive());
      put(row, "forecast_error", forecast.error());
      put(row, "naive_error", forecast.naiveError());
      row.put("method", forecast.method());
      row.put("season_steps", forecast.seasonSteps());
    }
    return rows;
  }

  /** What cannot be told is left out, and so NULL. */
  private static void put(ObjectNode row, String name, double value) {
    if (!Double.isNaN(value)) {
      row.put(name, value);
    }
  }
}
