package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTERVAL_MICROS;
import static io.phenixdb.storage.column.type.DataType.JSON;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/** Functions over series of measurements, and over the summaries that aggregates make of them. */
public enum TimeSeriesFunction implements ScalarFunction {
  /** Arguments: fraction, a value of PERCENTILE_AGG. */
  APPROX_PERCENTILE(takes(DOUBLE, VARBINARY).gives(DOUBLE)),
  /** Arguments: number, a value of PERCENTILE_AGG; the share of values that are not above it. */
  APPROX_PERCENTILE_RANK(takes(DOUBLE, VARBINARY).gives(DOUBLE)),
  /** How many numbers a value of PERCENTILE_AGG has seen. */
  NUM_VALS(takes(VARBINARY).gives(BIGINT)),
  /** The largest relative error of the percentiles of a value of PERCENTILE_AGG. */
  ERROR(takes(VARBINARY).gives(DOUBLE)),
  /** The estimate of a value of HYPERLOGLOG. */
  DISTINCT_COUNT(takes(VARBINARY).gives(BIGINT)),
  /** Of a value of TIME_WEIGHT; NULL when it spans no time. */
  AVERAGE(takes(VARBINARY).gives(DOUBLE).nullable()),
  /** Arguments: a value of TIME_WEIGHT [, the name of a unit of time]. */
  INTEGRAL(takes(VARBINARY, VARCHAR).requiring(1).gives(DOUBLE)),
  /** Arguments: a value of TIME_WEIGHT, its bucket's start and width [, the previous [, next]]. */
  INTERPOLATED_AVERAGE(inBucket()),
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
  TIME_LIKE(takes(BIGINT, ANY).gives(typeOf(1)).nullable().named("$TIME_LIKE").hidden()),
  /** The increase in a value of COUNTER_AGG. */
  DELTA(takes(VARBINARY).gives(DOUBLE)),
  /** Its increase a second; NULL when it spans no time. */
  RATE(takes(VARBINARY).gives(DOUBLE).nullable()),
  /** The seconds from its first sample to its last. */
  TIME_DELTA(takes(VARBINARY).gives(DOUBLE)),
  NUM_ELEMENTS(takes(VARBINARY).gives(BIGINT)),
  NUM_CHANGES(takes(VARBINARY).gives(BIGINT)),
  NUM_RESETS(takes(VARBINARY).gives(BIGINT)),
  /** Arguments: as of {@link #INTERPOLATED_AVERAGE}, with values of COUNTER_AGG. */
  INTERPOLATED_DELTA(inBucket()),
  INTERPOLATED_RATE(inBucket()),
  /** Arguments: a value of STATE_AGG, a state. */
  DURATION_IN(takes(VARBINARY, VARCHAR).gives(DataType.INTERVAL)),
  /** Arguments: a value of STATE_AGG, a state, its bucket's start and width [, the previous]. */
  INTERPOLATED_DURATION_IN(
      takes(VARBINARY, VARCHAR, ANY, INTERVAL_MICROS, VARBINARY)
          .requiring(4)
          .gives(DataType.INTERVAL)
          .nullable()
          .seesNulls()
          .varying(Stability.SESSION));

  private final Declaration declaration;

  TimeSeriesFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  private static Declaration inBucket() {
    return takes(VARBINARY, ANY, INTERVAL_MICROS, VARBINARY, VARBINARY)
        .requiring(3)
        .gives(DOUBLE)
        .nullable()
        .seesNulls()
        .varying(Stability.SESSION);
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
