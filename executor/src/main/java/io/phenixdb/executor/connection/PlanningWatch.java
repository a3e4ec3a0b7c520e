package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.parser.error.CancelPoint;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * Makes planning a part of its statement: it shows in sys.statements, can be cancelled and ends at
 * the statement's timeout. Confined to the session.
 */
final class PlanningWatch {
  private final StatementLimits limits;
  private final RunningStatements running;
  private final Clock clock;
  private long timeoutMillis;

  PlanningWatch(StatementLimits limits, RunningStatements running, Clock clock) {
    this.limits = limits;
    this.running = running;
    this.clock = clock;
  }

  /** Sets the timeout of the client's current request; 0 for the session's statement_timeout. */
  void limit(long millis) {
    timeoutMillis = millis;
  }

  /** Parses or plans a statement; 57014 when it is cancelled or takes too long. */
  <T> T watch(String sql, Supplier<T> planning) {
    Cancellation cancellation = limits.newCancellation(timeoutMillis);
    StatementActivity activity = new StatementActivity(sql, clock.millis(), cancellation);
    running.add(activity);
    try {
      return CancelPoint.during(cancellation::check, planning);
    } catch (RuntimeException failure) {
      // Calcite wraps and sometimes replaces what a check has thrown.
      cancellation.check();
      throw failure;
    } finally {
      running.remove(activity);
    }
  }
}
