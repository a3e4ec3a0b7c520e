package io.phenixdb.sqltests.reference;

import io.phenixdb.storage.error.SqlState;

/** A modification breaks a rule of its table. Unlike other errors, no plan may skip this one. */
final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final SqlState state;

  Violation(SqlState state, String rule) {
    super(rule, null, false, false);
    this.state = state;
  }

  SqlState state() {
    return state;
  }
}
