package io.phenixdb.planner.catalog.context;

/** Which vector searches give exact results, whatever accuracy their indexes aim for. */
public enum ExactSearch {
  /** Those whose statement asks for it. */
  OFF,
  /** All but a single ascending distance over one table, or over its join with a few rows. */
  NESTED,
  /** All. */
  ON
}
