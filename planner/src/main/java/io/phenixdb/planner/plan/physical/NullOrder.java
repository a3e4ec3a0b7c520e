package io.phenixdb.planner.plan.physical;

/** The position of NULLs in a sort order. */
public enum NullOrder {
  FIRST,
  LAST
}
