package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.ANY;
import static io.phenixdb.planner.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.planner.builtin.ResultType.typeOf;
import static io.phenixdb.storage.type.DataType.BIGINT;
import static io.phenixdb.storage.type.DataType.DOUBLE;
import static io.phenixdb.storage.type.DataType.JSON;

/** Functions over series of measurements, and over the summaries that aggregates make of them. */
public enum TimeSeriesFunction implements ScalarFunction {
  /** Arguments: times, DOUBLE values, horizon, level [, season]; an object a row of FORECAST. */
  FORECAST_ROWS(
      takes(ANY_ARRAY, ANY_ARRAY, ANY, DOUBLE, ANY)
          .requiring(4)
          .gives(JSON)
          .seesNulls()
          .varying(Stability.STATEMENT)
          .named("$FORECAST_ROWS")
          .hidden()),
  /** Arguments: a time as the number that it is stored as, any time of its type. */
  TIME_LIKE(takes(BIGINT, ANY).gives(typeOf(1)).nullable().named("$TIME_LIKE").hidden());

  private final Declaration declaration;

  TimeSeriesFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
