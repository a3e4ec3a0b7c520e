package io.phenixdb.sqltests.reference;

/** Bounds the work for one statement, since nested loops over large tables would not end. */
final class Steps {
  /** About a tenth of a second. */
  private static final long MAX_STEPS = 120_000;

  private long taken;

  void take(int count) {
    taken += count;
    if (taken > MAX_STEPS) {
      throw new NotEvaluated(Expectation.TOO_LARGE);
    }
  }
}
