package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.PlanLearner;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest rows of {@code sys.decisions}. Thread-safe. */
public final class DecisionLog {
  private static final int CAPACITY = 1_000;

  private final List<Decision> decisions = new ArrayList<>();

  /**
   * Something that the tuner did. The components are members of docs/formats/tuning.md.
   *
   * @param outcome {@code trying}, {@code kept}, {@code rejected}, {@code dropped}, {@code
   *     reverted}, {@code undone} or {@code failed}
   * @param subject null once a later decision concerns the same
   * @param undo the statement that reverses a decision on an index
   */
  public record Decision(
      long atMillis,
      String statement,
      String outcome,
      String reason,
      @Nullable Times times,
      @Nullable Subject subject,
      @Nullable String undo) {

    /** A decision without measurements that cannot be undone. */
    public Decision(long atMillis, String statement, String outcome, String reason) {
      this(atMillis, statement, outcome, reason, null, null, null);
    }
  }

  /** The time of the affected statements without an index or a new plan, and with it. */
  public record Times(long withoutNanos, long withNanos) {}

  /** What a decision concerns. */
  public sealed interface Subject {}

  /** An index of a table. */
  record Index(long tableId, String name) implements Subject {}

  /** The learned plan of a statement. */
  public record Plan(long queryId) implements Subject {}

  /** Notes the end of the trial of a statement's new plan. */
  public void addPlan(long atMillis, TrackedStatement statement, PlanLearner.Verdict verdict) {
    add(
        new Decision(
            atMillis,
            statement.text(),
            verdict.kept() ? "kept" : "reverted",
            "planned again with the observed row counts",
            new Times(verdict.oldNanos(), verdict.newNanos()),
            new Plan(statement.queryId()),
            null));
  }

  /** Notes a decision. The earlier ones on its subject can no longer be undone. */
  public synchronized void add(Decision decision) {
    if (decisions.size() == CAPACITY) {
      decisions.removeFirst();
    }
    decisions.replaceAll(old ->
        old.subject() instanceof Subject subject && subject.equals(decision.subject())
            ? new Decision(
                old.atMillis(),
                old.statement(),
                old.outcome(),
                old.reason(),
                old.times(),
                null,
                null)
            : old);
    decisions.add(decision);
  }

  /** The decisions, the oldest first. */
  public synchronized List<Decision> all() {
    return List.copyOf(decisions);
  }
}
