package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_INTERVAL;
import static io.phenixdb.planner.catalog.builtin.Parameters.MOMENT;
import static io.phenixdb.planner.catalog.builtin.Parameters.NUMBER;
import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.DATE;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.TIME;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.decimal;

import io.phenixdb.storage.column.type.DataType;
import java.util.stream.Stream;

/** Functions of dates, times and intervals. */
public enum DatetimeFunction implements ScalarFunction {
  /** Arguments: the name of a {@link io.phenixdb.planner.logical.type.DatetimeField}, value. */
  EXTRACT(
      takes(VARCHAR, MOMENT)
          .gives(decimal(18, 6))
          .or(takes(VARCHAR, TIME).gives(decimal(18, 6)))
          .or(takes(VARCHAR, DataType.TIMETZ).gives(decimal(18, 6)))
          .or(takes(VARCHAR, ANY_INTERVAL).gives(decimal(18, 6)))
          .nullable()),
  /** DATE_TRUNC; arguments: field name, DATE or TIMESTAMP. */
  DATE_TRUNC(
      takes(VARCHAR, MOMENT)
          .gives(typeOf(1))
          .or(takes(VARCHAR, TIME).gives(TIME))
          .or(takes(VARCHAR, ANY_INTERVAL).gives(typeOf(1)))),
  /** Arguments: field name, TIMESTAMP_TZ, the zone in which it is truncated. */
  DATE_TRUNC_IN_ZONE(
      takes(VARCHAR, TIMESTAMP_TZ, VARCHAR).gives(TIMESTAMP_TZ).named("DATE_TRUNC").hidden()),
  /** Argument: a date, timestamp or interval; whether it is neither infinity nor -infinity. */
  ISFINITE(takes(MOMENT).gives(BOOLEAN).or(takes(ANY_INTERVAL).gives(BOOLEAN))),
  /**
   * Arguments: DATE, TIME, TIMESTAMP or TIMESTAMP_TZ; interval of months or microseconds. Result
   * type as the first.
   */
  DATETIME_PLUS(operator()),
  /** The same for a TIMESTAMP_TZ and an interval whose days keep the time that clocks show. */
  DAYS_PLUS(operator()),
  DATETIME_MINUS(operator()),
  /** As {@link #DAYS_PLUS}. */
  DAYS_MINUS(operator()),
  /**
   * Difference of two timestamps or dates as INTERVAL_MICROS, or of months as INTERVAL_MONTH, as
   * the call's type says.
   */
  DATETIME_DIFFERENCE(operator()),
  /** Arguments: field name, from, to; the number of full units between them, BIGINT. */
  TIMESTAMPDIFF(
      takes(VARCHAR, MOMENT, MOMENT).gives(BIGINT).or(takes(VARCHAR, TIME, TIME).gives(BIGINT))),
  LAST_DAY(takes(DATE).gives(DATE).or(takes(MOMENT).gives(DATE))),
  /** Arguments: year, month, day. */
  MAKE_DATE(takes(INTEGER, INTEGER, INTEGER).gives(DATE)),
  /** Arguments: hour, minute, second with its fraction. */
  MAKE_TIME(takes(INTEGER, INTEGER, DOUBLE).gives(TIME)),
  /** Arguments: year, month, day, hour, minute, second with its fraction. */
  MAKE_TIMESTAMP(takes(INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, DOUBLE).gives(TIMESTAMP)),
  /** Arguments: text, format of PostgreSQL. */
  TO_DATE(takes(VARCHAR, VARCHAR).gives(DATE)),
  /** Arguments: text, format of PostgreSQL; or seconds since 1970. */
  TO_TIMESTAMP(takes(VARCHAR, VARCHAR).gives(TIMESTAMP_TZ).or(takes(NUMBER).gives(TIMESTAMP_TZ))),
  /** Arguments: zone, TIMESTAMP or TIMESTAMP_TZ; the other of the two. */
  TIMEZONE(
      takes(VARCHAR, TIMESTAMP_TZ)
          .gives(TIMESTAMP)
          .or(takes(VARCHAR, TIMESTAMP).gives(TIMESTAMP_TZ))
          .or(takes(ANY_INTERVAL, TIMESTAMP_TZ).gives(TIMESTAMP))
          .or(takes(ANY_INTERVAL, TIMESTAMP).gives(TIMESTAMP_TZ))),
  /** Arguments: interval, timestamp, origin. */
  DATE_BIN(
      takes(ANY_INTERVAL, TIMESTAMP, TIMESTAMP)
          .gives(TIMESTAMP)
          .or(takes(ANY_INTERVAL, TIMESTAMP_TZ, TIMESTAMP_TZ).gives(TIMESTAMP_TZ))),
  /** Arguments: interval, timestamp [, zone] [, origin] [, offset]; or two or three integers. */
  TIME_BUCKET(
      buckets()
          .signatures(
              Signature.of("bucket_width", "ts").optional("origin", null).optional("offset", null),
              Signature.of("bucket_width", "ts", "timezone")
                  .optional("origin", null)
                  .optional("offset", null))),
  /**
   * Arguments: first moment, last moment, and the others of TIME_BUCKET; the starts of their
   * buckets and of those between.
   */
  TIME_BUCKETS(operator()),
  CURRENT_DATE(takes().gives(DATE).varying(Stability.STATEMENT)),
  CURRENT_TIME(takes().gives(TIME).named("CURRENT_TIME", "LOCALTIME").varying(Stability.STATEMENT)),
  LOCALTIMESTAMP(takes().gives(TIMESTAMP).varying(Stability.STATEMENT)),
  CURRENT_TIMESTAMP(
      takes()
          .gives(TIMESTAMP_TZ)
          .named("CURRENT_TIMESTAMP", "NOW", "TRANSACTION_TIMESTAMP")
          .varying(Stability.STATEMENT)),
  /** The moment at which the statement began, as a function with parentheses. */
  STATEMENT_TIMESTAMP(takes().gives(TIMESTAMP_TZ).varying(Stability.STATEMENT)),
  /** The moment of the call. */
  CLOCK_TIMESTAMP(takes().gives(TIMESTAMP_TZ).varying(Stability.CALL));

  private final Declaration declaration;

  DatetimeFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  private static Declaration buckets() {
    return Stream.of(
            takes(ANY_INTERVAL, MOMENT, MOMENT, ANY_INTERVAL).requiring(2),
            takes(ANY_INTERVAL, MOMENT, ANY_INTERVAL),
            takes(ANY_INTERVAL, MOMENT, VARCHAR, MOMENT, ANY_INTERVAL).requiring(3),
            takes(ANY_INTERVAL, MOMENT, VARCHAR, ANY_INTERVAL),
            takes(ANY_INTERVAL, TIME),
            takes(WHOLE, WHOLE, WHOLE).requiring(2))
        .map(parameters -> parameters.gives(typeOf(1)))
        .reduce(Declaration::or)
        .orElseThrow();
  }
}
