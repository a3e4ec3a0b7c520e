package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.DATE;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.INTERVAL;
import static io.phenixdb.storage.column.type.DataType.INTERVAL_IN_WORDS;
import static io.phenixdb.storage.column.type.DataType.TIME;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;

/**
 * Functions and operators of INTERVAL. EXTRACT, DATE_TRUNC, DATE_BIN, TIME_BUCKET, TIMEZONE,
 * ISFINITE, TO_CHAR and GENERATE_SERIES take all three types of intervals and are declared
 * elsewhere.
 */
public enum IntervalFunction implements ExtendedFunction {
  INTERVAL_ADD(takes(INTERVAL, INTERVAL).gives(INTERVAL).named("+")),
  INTERVAL_SUBTRACT(takes(INTERVAL, INTERVAL).gives(INTERVAL).named("-")),
  INTERVAL_NEGATE(takes(INTERVAL).gives(INTERVAL).named("-")),
  INTERVAL_ABS(takes(INTERVAL).gives(INTERVAL).named("ABS")),
  /** A fraction of a month becomes days, and a fraction of a day becomes time. */
  INTERVAL_TIMES_NUMBER(takes(INTERVAL, DOUBLE).gives(INTERVAL).named("*")),
  NUMBER_TIMES_INTERVAL(takes(DOUBLE, INTERVAL).gives(INTERVAL).named("*")),
  INTERVAL_DIVIDE(takes(INTERVAL, DOUBLE).gives(INTERVAL).named("/")),
  DATE_PLUS_INTERVAL(takes(DATE, INTERVAL).gives(TIMESTAMP).named("+")),
  INTERVAL_PLUS_DATE(takes(INTERVAL, DATE).gives(TIMESTAMP).named("+")),
  DATE_MINUS_INTERVAL(takes(DATE, INTERVAL).gives(TIMESTAMP).named("-")),
  TIME_PLUS_INTERVAL(takes(TIME, INTERVAL).gives(TIME).named("+")),
  INTERVAL_PLUS_TIME(takes(INTERVAL, TIME).gives(TIME).named("+")),
  TIME_MINUS_INTERVAL(takes(TIME, INTERVAL).gives(TIME).named("-")),
  TIMESTAMP_PLUS_INTERVAL(takes(TIMESTAMP, INTERVAL).gives(TIMESTAMP).named("+")),
  INTERVAL_PLUS_TIMESTAMP(takes(INTERVAL, TIMESTAMP).gives(TIMESTAMP).named("+")),
  TIMESTAMP_MINUS_INTERVAL(takes(TIMESTAMP, INTERVAL).gives(TIMESTAMP).named("-")),
  TIMESTAMP_TZ_PLUS_INTERVAL(
      takes(TIMESTAMP_TZ, INTERVAL).gives(TIMESTAMP_TZ).varying(Stability.SESSION).named("+")),
  INTERVAL_PLUS_TIMESTAMP_TZ(
      takes(INTERVAL, TIMESTAMP_TZ).gives(TIMESTAMP_TZ).varying(Stability.SESSION).named("+")),
  TIMESTAMP_TZ_MINUS_INTERVAL(
      takes(TIMESTAMP_TZ, INTERVAL).gives(TIMESTAMP_TZ).varying(Stability.SESSION).named("-")),
  TIME_DIFFERENCE(takes(TIME, TIME).gives(INTERVAL).named("-")),
  /** Whole days are in the days of the result. */
  TIMESTAMP_DIFFERENCE(takes(TIMESTAMP, TIMESTAMP).gives(INTERVAL).named("-")),
  TIMESTAMP_TZ_DIFFERENCE(takes(TIMESTAMP_TZ, TIMESTAMP_TZ).gives(INTERVAL).named("-")),
  /** Turns each 24 hours into a day. */
  JUSTIFY_HOURS(takes(INTERVAL).gives(INTERVAL)),
  /** Turns each 30 days into a month. */
  JUSTIFY_DAYS(takes(INTERVAL).gives(INTERVAL)),
  /** Does both, and gives all fields one sign. */
  JUSTIFY_INTERVAL(takes(INTERVAL).gives(INTERVAL)),
  /** Arguments: timestamp, earlier timestamp; the difference in years, months, days and time. */
  TIMESTAMP_AGE(takes(TIMESTAMP, TIMESTAMP).gives(INTERVAL_IN_WORDS).named("AGE")),
  TIMESTAMP_TZ_AGE(
      takes(TIMESTAMP_TZ, TIMESTAMP_TZ)
          .gives(INTERVAL_IN_WORDS)
          .varying(Stability.SESSION)
          .named("AGE")),
  /** The age at the last midnight. */
  TIMESTAMP_AGE_TODAY(
      takes(TIMESTAMP).gives(INTERVAL_IN_WORDS).varying(Stability.STATEMENT).named("AGE")),
  TIMESTAMP_TZ_AGE_TODAY(
      takes(TIMESTAMP_TZ).gives(INTERVAL_IN_WORDS).varying(Stability.STATEMENT).named("AGE")),
  MAKE_INTERVAL(
      takes(INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, DOUBLE)
          .requiring(0)
          .gives(INTERVAL)
          .signatures(
              Signature.of()
                  .optional("years", 0)
                  .optional("months", 0)
                  .optional("weeks", 0)
                  .optional("days", 0)
                  .optional("hours", 0)
                  .optional("mins", 0)
                  .optional("secs", 0)));

  private final Declaration declaration;

  IntervalFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
