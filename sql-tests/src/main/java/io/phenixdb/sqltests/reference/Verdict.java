package io.phenixdb.sqltests.reference;

/** What the reference says about an outcome, from the best to the worst. */
public enum Verdict {
  RIGHT,
  /** It has no answer, it fails for a row that a plan may skip, or SQL allows too many answers. */
  UNKNOWN,
  WRONG
}
