package io.phenixdb.planner.plan.physical;

/** Where the rows without a value stand in an order. */
public enum NullOrder {
  FIRST,
  LAST
}
