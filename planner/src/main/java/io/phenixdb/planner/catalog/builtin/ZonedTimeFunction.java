package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.DATE;
import static io.phenixdb.storage.column.type.DataType.INTERVAL;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.TIMETZ;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

/** Functions and operators of TIME WITH TIME ZONE. EXTRACT takes it too. */
public enum ZonedTimeFunction implements ExtendedFunction {
  TIMETZ_PLUS_INTERVAL(takes(TIMETZ, INTERVAL).gives(TIMETZ).named("+")),
  TIMETZ_MINUS_INTERVAL(takes(TIMETZ, INTERVAL).gives(TIMETZ).named("-")),
  DATE_PLUS_TIMETZ(takes(DATE, TIMETZ).gives(TIMESTAMP_TZ).named("+")),
  /** Arguments: zone, time; the same instant with the offset that the zone has at present. */
  TIMETZ_IN_ZONE(
      takes(VARCHAR, TIMETZ).gives(TIMETZ).varying(Stability.STATEMENT).named("TIMEZONE")),
  /** Arguments: an offset east of Greenwich, time; the same instant with that offset. */
  TIMETZ_AT_OFFSET(takes(INTERVAL, TIMETZ).gives(TIMETZ).named("TIMEZONE"));

  private final Declaration declaration;

  ZonedTimeFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
