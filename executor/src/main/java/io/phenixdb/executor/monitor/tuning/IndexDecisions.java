package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.tuning.DecisionLog.Decision;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Writes the tuner's decisions about indexes to the log. Thread-safe. */
record IndexDecisions(DecisionLog log, Clock clock) {

  void noteTrial(IndexSelection.Proposal proposal, ExistingIndex index) {
    add(index, proposal.sql(), "trying", proposal.reason(), null, index.dropSql());
  }

  void noteVerdict(IndexSelection.Proposal proposal, ExistingIndex index, IndexEffect effect) {
    add(
        index,
        proposal.sql(),
        effect.helps() ? "kept" : "rejected",
        effect.description(),
        new DecisionLog.Times((long) effect.readersWithoutNanos(), (long) effect.withNanos()),
        effect.helps() ? index.dropSql() : proposal.sql());
  }

  /**
   * Notes that the tuner has dropped an index.
   *
   * @param before a catalog that still has it
   */
  void noteDrop(ExistingIndex index, String reason, Catalog before) {
    add(index, index.dropSql(), "dropped", reason, null, index.createSql(before));
  }

  void noteUndo(ExistingIndex index) {
    add(index, index.dropSql(), "undone", "a user has dropped it", null, null);
  }

  private void add(
      ExistingIndex index,
      String statement,
      String outcome,
      String reason,
      DecisionLog.@Nullable Times times,
      @Nullable String undo) {
    DecisionLog.Subject subject = new DecisionLog.Index(index.tableId(), index.name().name());
    log.add(new Decision(clock.millis(), statement, outcome, reason, times, subject, undo));
  }

  /** Runs an action, and notes its failure instead of passing it on. */
  void attempt(String statement, Runnable action) {
    try {
      action.run();
    } catch (DatabaseException e) {
      String reason = String.valueOf(e.getMessage());
      boolean repeated =
          log.all().reversed().stream()
              .takeWhile(last -> last.outcome().equals("failed"))
              .anyMatch(last -> last.statement().equals(statement) && last.reason().equals(reason));
      if (!repeated) {
        log.add(new Decision(clock.millis(), statement, "failed", reason));
      }
    }
  }
}
