package io.phenixdb.executor.workload;

import io.phenixdb.parser.text.NormalizedText;
import io.phenixdb.parser.text.SecretMasking;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The link from a cached plan to its counters, so that an execution looks nothing up. Confined to
 * the session.
 */
public final class StatementTracker {
  private final SessionStatistics session;
  private final StatementOrigin origin;
  private final boolean utility;
  private @Nullable SessionCounters counters;

  /**
   * The tracker of a plan.
   *
   * @param utility whether the statement is a command or reads files; the advisor ignores it
   */
  public StatementTracker(SessionStatistics session, StatementOrigin origin, boolean utility) {
    this.session = session;
    this.origin = origin;
    this.utility = utility;
  }

  /**
   * Where an execution counts; null while statements are not tracked.
   *
   * @param values of the statement's own parameters
   */
  public @Nullable SessionCounters counters(String sql, List<? extends @Nullable Object> values) {
    SessionCounters known = counters;
    if (known != null && known.isAttached()) {
      return known;
    }
    return session.isEnabled() ? attach(sql, values) : null;
  }

  private SessionCounters attach(String sql, List<? extends @Nullable Object> values) {
    NormalizedText text = NormalizedText.of(utility ? maskedStart(sql) : sql);
    SessionCounters found = session.countersOf(origin, text);
    counters = found;
    StatementSample sample = found.statement().sample();
    if (!utility && (sample == null || !sample.origin().equals(origin))) {
      found.statement().setSample(StatementSample.of(sql, values, origin));
    }
    return found;
  }

  /** A password need not be written as a string. The rest may be megabytes of rows for COPY. */
  private static String maskedStart(String sql) {
    return SecretMasking.of(
        sql.substring(0, Math.min(sql.length(), NormalizedText.MAX_CHARACTERS)));
  }
}
