package io.phenixdb.executor.monitor.workload;

import io.phenixdb.parser.text.NormalizedText;
import java.util.LinkedHashMap;
import java.util.Map;

/** The counters of the statements that a session has run last. Confined to the session. */
public final class SessionStatistics implements AutoCloseable {
  private static final int CAPACITY = 512;

  private final StatementStatistics statistics;
  private final LinkedHashMap<TrackedStatement, SessionCounters> counters =
      new LinkedHashMap<>(16, 0.75f, true);

  /** A session that has run nothing yet. */
  public SessionStatistics(StatementStatistics statistics) {
    this.statistics = statistics;
  }

  boolean isEnabled() {
    return statistics.isEnabled();
  }

  SessionCounters countersOf(StatementOrigin origin, NormalizedText text, boolean nested) {
    TrackedStatement statement = statistics.statement(origin, text, nested);
    SessionCounters own = counters.get(statement);
    if (own == null) {
      own = statement.attach();
      counters.put(statement, own);
    }
    if (counters.size() > CAPACITY) {
      Map.Entry<TrackedStatement, SessionCounters> eldest = counters.pollFirstEntry();
      eldest.getKey().detach(eldest.getValue());
    }
    return own;
  }

  @Override
  public void close() {
    counters.forEach(TrackedStatement::detach);
    counters.clear();
  }
}
