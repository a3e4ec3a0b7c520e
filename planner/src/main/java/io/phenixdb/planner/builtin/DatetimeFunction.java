package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Declaration.lowered;
import static io.phenixdb.planner.builtin.Declaration.operator;
import static io.phenixdb.planner.builtin.Declaration.standard;
import static io.phenixdb.planner.builtin.Parameters.ANY;
import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.planner.builtin.ResultType.Derived.OTHER_TIMESTAMP;
import static io.phenixdb.storage.type.DataType.BIGINT;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.DATE;
import static io.phenixdb.storage.type.DataType.DOUBLE;
import static io.phenixdb.storage.type.DataType.INTEGER;
import static io.phenixdb.storage.type.DataType.INTERVAL_MICROS;
import static io.phenixdb.storage.type.DataType.TIME;
import static io.phenixdb.storage.type.DataType.TIMESTAMP;
import static io.phenixdb.storage.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.type.DataType.VARCHAR;
import static io.phenixdb.storage.type.DataType.decimal;

/** Functions of dates, times and intervals. */
public enum DatetimeFunction implements ScalarFunction {
  /** Arguments: the name of a {@link io.phenixdb.planner.type.DatetimeField}, value. */
  EXTRACT(lowered()),
  /** DATE_TRUNC; arguments: field name, DATE or TIMESTAMP. */
  DATE_TRUNC(lowered()),
  /** Arguments: field name, TIMESTAMP_TZ, the zone in which it is truncated. */
  DATE_TRUNC_IN_ZONE(takes(VARCHAR, TIMESTAMP_TZ, VARCHAR).gives(TIMESTAMP_TZ).hidden()),
  /** Argument: a date, timestamp or interval; whether it is neither infinity nor -infinity. */
  ISFINITE(takes(ANY).gives(BOOLEAN)),
  /**
   * Arguments: DATE, TIME, TIMESTAMP or TIMESTAMP_TZ; interval of months or microseconds. Result
   * type as the first.
   */
  DATETIME_PLUS(operator()),
  /** The same for a TIMESTAMP_TZ and an interval whose days keep the time that clocks show. */
  DAYS_PLUS(operator()),
  /**
   * Arguments: a timestamp, the text of an interval, 1 to add it or -1 to subtract it. The text may
   * have months and days together, which no interval value has.
   */
  INTERVAL_TEXT_PLUS(operator()),
  DATETIME_MINUS(operator()),
  /** As {@link #DAYS_PLUS}. */
  DAYS_MINUS(operator()),
  /**
   * Difference of two timestamps or dates as INTERVAL_MICROS, or of months as INTERVAL_MONTH, as
   * the call's type says.
   */
  DATETIME_DIFFERENCE(operator()),
  /** Arguments: field name, from, to; the number of full units between them, BIGINT. */
  TIMESTAMPDIFF(lowered()),
  LAST_DAY(standard()),
  /** Arguments: year, month, day. */
  MAKE_DATE(takes(INTEGER, INTEGER, INTEGER).gives(DATE)),
  /** Arguments: hour, minute, second with its fraction. */
  MAKE_TIME(takes(INTEGER, INTEGER, DOUBLE).gives(TIME)),
  /** Arguments: year, month, day, hour, minute, second with its fraction. */
  MAKE_TIMESTAMP(takes(INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, DOUBLE).gives(TIMESTAMP)),
  /** Arguments: text, format of PostgreSQL. */
  TO_DATE(takes(VARCHAR, VARCHAR).gives(DATE)),
  /** Arguments: text, format of PostgreSQL; or seconds since 1970. */
  TO_TIMESTAMP(takes(ANY, VARCHAR).requiring(1).gives(TIMESTAMP_TZ)),
  /** Arguments: zone, TIMESTAMP or TIMESTAMP_TZ; the other of the two. */
  TIMEZONE(takes(ANY, ANY).gives(OTHER_TIMESTAMP)),
  /** Arguments: interval, timestamp, origin. */
  DATE_BIN(takes(INTERVAL_MICROS, TIMESTAMP, TIMESTAMP).gives(ResultType.Derived.COMMON_TIMESTAMP)),
  /** Arguments: timestamp [, earlier timestamp]; years, months and days in words. */
  AGE(takes(TIMESTAMP, TIMESTAMP).requiring(1).gives(VARCHAR).varying(Stability.STATEMENT)),
  /** Arguments: those of AGE; microseconds, a month being 30 days. */
  AGE_LENGTH(
      takes(TIMESTAMP, TIMESTAMP).requiring(1).gives(BIGINT).varying(Stability.STATEMENT).hidden()),
  /** Argument: an interval; microseconds, a month being 30 days. */
  INTERVAL_LENGTH(takes(ANY).gives(BIGINT).hidden()),
  /** Arguments: the name of a part, then those of AGE; the part as a number. */
  AGE_PART(
      takes(VARCHAR, TIMESTAMP, TIMESTAMP)
          .requiring(2)
          .gives(decimal(18, 6))
          .varying(Stability.STATEMENT)
          .hidden()),
  /** Arguments: interval, timestamp [, zone] [, origin] [, offset]; or two or three integers. */
  TIME_BUCKET(
      standard()
          .signatures(
              Signature.of("bucket_width", "ts").optional("origin", null).optional("offset", null),
              Signature.of("bucket_width", "ts", "timezone")
                  .optional("origin", null)
                  .optional("offset", null))),
  /**
   * Arguments: first moment, last moment, interval [, zone]; the starts of their buckets and of
   * those between.
   */
  TIME_BUCKETS(
      takes(ANY, ANY, ANY, VARCHAR)
          .requiring(3)
          .gives(ResultType.Derived.VALUES_BETWEEN)
          .nullable()
          .hidden()),
  CURRENT_DATE(standard().varying(Stability.STATEMENT)),
  CURRENT_TIME(standard("LOCALTIME").varying(Stability.STATEMENT)),
  LOCALTIMESTAMP(standard().varying(Stability.STATEMENT)),
  CURRENT_TIMESTAMP(standard("NOW").varying(Stability.STATEMENT)),
  /** The moment at which the statement began, as a function with parentheses. */
  STATEMENT_TIMESTAMP(
      takes()
          .gives(TIMESTAMP_TZ)
          .varying(Stability.STATEMENT)
          .named("STATEMENT_TIMESTAMP", "TRANSACTION_TIMESTAMP", "CLOCK_TIMESTAMP"));

  private final Declaration declaration;

  DatetimeFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
