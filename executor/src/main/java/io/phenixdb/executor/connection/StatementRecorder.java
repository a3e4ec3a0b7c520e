package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.explain.PlanText;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.executor.session.StatementHistory;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notes statements of one session in the history of its database: those that fail, and those that
 * take longer than the session's setting says. Decides at their end, so a quick one costs nothing.
 * Confined to the session.
 */
final class StatementRecorder {
  private final SessionInfo session;
  private final SessionSettings settings;
  private final StatementHistory history;

  StatementRecorder(SessionInfo session, SessionSettings settings, StatementHistory history) {
    this.session = session;
    this.settings = settings;
    this.history = history;
  }

  /** A statement has ended well. */
  void completed(PreparedPlan plan, long startedMillis, long elapsedNanos) {
    long threshold = settings.slowStatementMillis();
    if (threshold >= 0 && elapsedNanos >= TimeUnit.MILLISECONDS.toNanos(threshold)) {
      add(plan.sql(), startedMillis, elapsedNanos, null, plan(plan.planned()));
    }
  }

  /**
   * A statement has failed.
   *
   * @param planned null when it could not be planned
   */
  void failed(
      String sql,
      @Nullable PlannedStatement planned,
      long startedMillis,
      long elapsedNanos,
      DatabaseException failure) {
    // The plan does not explain a write conflict, and a busy row causes many of them.
    boolean conflict = failure.state() == SqlState.SERIALIZATION_FAILURE;
    add(
        sql,
        startedMillis,
        elapsedNanos,
        failure,
        planned == null || conflict ? null : plan(planned));
  }

  private void add(
      String sql,
      long startedMillis,
      long elapsedNanos,
      @Nullable DatabaseException failure,
      @Nullable String plan) {
    history.add(
        new PastStatement(
            session.id(),
            session.user(),
            sql,
            startedMillis,
            TimeUnit.NANOSECONDS.toMicros(elapsedNanos),
            failure == null ? null : failure.code(),
            failure == null ? null : failure.getMessage(),
            plan));
  }

  private static @Nullable String plan(PlannedStatement planned) {
    PhysicalPlan plan =
        switch (planned) {
          case PlannedStatement.Query query -> query.plan();
          case PlannedStatement.Modification modification -> modification.plan();
          default -> null;
        };
    return plan == null ? null : String.join("\n", PlanText.lines(plan, null, false));
  }
}
