package io.phenixdb.sqltests.judge;

import java.util.Locale;

/**
 * How the engine runs a statement.
 *
 * @param seed perturbs its plan, unless it is 0
 */
record Way(Preparation preparation, int seed) {
  static final Way PLAIN = new Way(Preparation.LITERALS, 0);

  /** How the constants of a statement reach its plan. */
  enum Preparation {
    LITERALS,
    SHARED_PLAN,
    PARAMETERS
  }

  @Override
  public String toString() {
    return preparation.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        + ", verification_seed "
        + seed;
  }
}
