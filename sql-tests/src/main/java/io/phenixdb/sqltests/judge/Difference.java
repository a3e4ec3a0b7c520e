package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.reference.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * An outcome that an oracle does not allow.
 *
 * @param way how the engine ran the statement; null if the outcome is PostgreSQL's, which means
 *     that the binder or a scalar function is wrong
 * @param committed whether the statement has changed the tables
 */
record Difference(@Nullable Way way, Outcome outcome, String expected, boolean committed) {
  Difference(@Nullable Way way, Outcome outcome, String expected) {
    this(way, outcome, expected, false);
  }

  /** Whether a reduced statement still shows the same kind of fault. */
  boolean isLike(@Nullable Difference other) {
    return other != null && (way == null) == (other.way == null) && state().equals(other.state());
  }

  private String state() {
    return outcome.failed() ? outcome.error().substring(0, 5) : "";
  }

  @Override
  public String toString() {
    String actual =
        outcome.failed()
            ? "error " + outcome.error()
            : "rows "
                + outcome.rows()
                + (outcome.tables().isEmpty()
                    ? ""
                    : ", count " + outcome.count() + ", tables " + outcome.tables());
    return "%s: %s\nExpected: %s"
        .formatted(way == null ? "PostgreSQL" : "The engine (" + way + ")", actual, expected);
  }
}
