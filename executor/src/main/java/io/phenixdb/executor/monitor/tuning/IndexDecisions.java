package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.storage.error.DatabaseException;
import java.time.Clock;

/** Writes the tuner's decisions about indexes to the log. Thread-safe. */
record IndexDecisions(DecisionLog log, Clock clock) {
  private static final double NANOS_PER_MILLI = 1e6;

  /** Notes the end of a trial. */
  void noteVerdict(String statement, IndexEffect effect) {
    log.add(
        new DecisionLog.Decision(
            clock.millis(),
            statement,
            effect.helps() ? "kept" : "rejected",
            effect.description(),
            effect.readersWithoutNanos() / NANOS_PER_MILLI,
            effect.withNanos() / NANOS_PER_MILLI));
  }

  /** Notes a decision without measurements. */
  void note(String statement, String outcome, String reason) {
    log.add(new DecisionLog.Decision(clock.millis(), statement, outcome, reason, null, null));
  }

  /** Runs an action, and notes its failure instead of passing it on. */
  void attempt(String statement, Runnable action) {
    try {
      action.run();
    } catch (DatabaseException e) {
      note(statement, "failed", String.valueOf(e.getMessage()));
    }
  }
}
