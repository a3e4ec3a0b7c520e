package io.phenixdb.planner.catalog.builtin;

/** The volatility of a function: for how long equal arguments give equal results. */
public enum Stability {
  /** For ever: results may be stored, and computed while a statement is planned. */
  IMMUTABLE,
  /** As long as the session has the same user, schema and settings. */
  SESSION,
  /** Within one statement. */
  STATEMENT,
  /** Within one row. */
  ROW,
  /** Not even there: each call gives another one. */
  CALL,
  /** Not at all, and each call changes something: it runs once for each row, in order. */
  EFFECT
}
