package io.phenixdb.executor.monitor.workload;

import io.phenixdb.parser.text.NormalizedText;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.FileReads;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.Variables;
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
  private @Nullable PhysicalPlan plan;
  private @Nullable Variables variables;
  private @Nullable SessionCounters counters;
  private @Nullable String countedSql;

  /**
   * A tracker that only counts. The advisor does not see its statement.
   *
   * @param utility whether the statement is a command or reads files, and so may hold secrets
   */
  public StatementTracker(SessionStatistics session, StatementOrigin origin, boolean utility) {
    this.session = session;
    this.origin = origin;
    this.utility = utility;
  }

  /** The tracker of a client's statement. */
  public static StatementTracker of(
      SessionStatistics session, StatementOrigin origin, PlannedStatement planned) {
    PhysicalPlan plan = planOf(planned);
    StatementTracker tracker = new StatementTracker(session, origin, plan == null);
    tracker.plan = plan;
    return tracker;
  }

  /** The tracker of a statement in a function or trigger; null unless it reads or writes tables. */
  public static @Nullable StatementTracker ofRoutine(
      SessionStatistics session, PlanningContext context, EmbeddedPlan embedded, Variables scope) {
    PhysicalPlan plan = planOf(embedded.statement());
    if (plan == null || !(plan instanceof ModifyPlan || Effects.readsTables(plan))) {
      return null;
    }
    StatementOrigin origin =
        new StatementOrigin(
            context.user(),
            context.user(),
            context.schema(),
            context.laterSchemas(),
            ParameterCasts.NONE,
            context.catalog().version());
    StatementTracker tracker = new StatementTracker(session, origin, false);
    tracker.plan = plan;
    tracker.variables = BoundVariables.of(embedded, scope);
    return tracker;
  }

  /** Counts executions under another text than the client's, unless it is null. Returns this. */
  public StatementTracker countedAs(@Nullable String sql) {
    countedSql = sql;
    return this;
  }

  /** Null for a command and for a statement that reads files. */
  private static @Nullable PhysicalPlan planOf(PlannedStatement planned) {
    PhysicalPlan plan =
        switch (planned) {
          case PlannedStatement.Query query -> query.plan();
          case PlannedStatement.Modification change -> change.plan();
          case PlannedStatement.Explain _, Command _ -> null;
        };
    return plan == null || FileReads.in(plan) ? null : plan;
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
    return session.isEnabled() ? attach(countedSql == null ? sql : countedSql, values) : null;
  }

  private SessionCounters attach(String sql, List<? extends @Nullable Object> values) {
    NormalizedText text = NormalizedText.of(utility ? maskedStart(sql) : sql);
    SessionCounters found = session.countersOf(origin, text, variables != null);
    counters = found;
    if (plan != null) {
      TrackedStatement statement = found.statement();
      StatementSample sample = statement.sample();
      if (sample == null || !sample.origin().equals(origin)) {
        statement.setSample(StatementSample.of(sql, values, origin, variables));
      }
      statement.addFootprint(Footprint.of(plan), origin.catalogVersion());
    }
    return found;
  }

  /** A password need not be written as a string. The rest may be megabytes of rows for COPY. */
  private static String maskedStart(String sql) {
    return SecretMasking.of(
        sql.substring(0, Math.min(sql.length(), NormalizedText.MAX_CHARACTERS)));
  }
}
