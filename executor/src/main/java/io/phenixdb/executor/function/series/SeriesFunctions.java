package io.phenixdb.executor.function.series;

import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.planner.builtin.TimeSeriesFunction;

/** The computations of the functions over series. Stateless. */
public final class SeriesFunctions {
  private SeriesFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(TimeSeriesFunction function) {
    return switch (function) {
      case FORECAST_ROWS -> ForecastFunction::new;
      case TIME_LIKE -> args -> (row, out) -> out.appendLong(args.longAt(0, row));
    };
  }
}
