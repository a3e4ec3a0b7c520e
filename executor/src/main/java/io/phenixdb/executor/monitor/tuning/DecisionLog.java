package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.PlanLearner;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest rows of {@code sys.decisions}. Thread-safe. */
public final class DecisionLog {
  private static final int CAPACITY = 1_000;

  private final Deque<Decision> decisions = new ArrayDeque<>();

  /**
   * Something that the tuner did.
   *
   * @param outcome {@code trying}, {@code kept}, {@code rejected}, {@code dropped}, {@code
   *     reverted} or {@code failed}
   * @param withoutMillis the time of the affected statements without the index or the new plan, or
   *     null
   * @param withMillis their time with it, or null
   */
  public record Decision(
      long atMillis,
      String statement,
      String outcome,
      String reason,
      @Nullable Double withoutMillis,
      @Nullable Double withMillis) {}

  /** Notes the end of the trial of a statement's new plan. */
  public void addPlan(long atMillis, TrackedStatement statement, PlanLearner.Verdict verdict) {
    add(
        new Decision(
            atMillis,
            statement.text(),
            verdict.kept() ? "kept" : "reverted",
            "planned again with the observed row counts",
            verdict.oldNanos() / 1e6,
            verdict.newNanos() / 1e6));
  }

  /** Notes a decision. */
  public synchronized void add(Decision decision) {
    if (decisions.size() == CAPACITY) {
      decisions.removeFirst();
    }
    decisions.addLast(decision);
  }

  /** The decisions, the oldest first. */
  public synchronized List<Decision> all() {
    return List.copyOf(decisions);
  }
}
