package io.phenixdb.executor.workload;

import io.phenixdb.executor.explain.QueryProfile;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.parser.text.NormalizedText;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.advice.PlanCost;
import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.statistics.Corrections;
import io.phenixdb.planner.statistics.TableStatistics;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects the {@link PlanLearner}s of a database's statements with its sessions. Thread-safe. */
public final class PlanLearning {
  private final StatementStatistics statements;
  private final TableStatistics tables;
  private final BiConsumer<TrackedStatement, PlanLearner.Verdict> verdicts;
  private final AtomicLong version = new AtomicLong();
  private volatile boolean enabled;

  /** Learning that is turned off. */
  public PlanLearning(
      StatementStatistics statements,
      TableStatistics tables,
      BiConsumer<TrackedStatement, PlanLearner.Verdict> verdicts) {
    this.statements = statements;
    this.tables = tables;
    this.verdicts = verdicts;
  }

  /** The setting {@code learn_plans}. */
  public SystemSetting setting() {
    return SystemSetting.ofFlag(
        "learn_plans",
        "Whether observed row counts correct the estimates of a query's later plans.",
        () -> enabled,
        on -> {
          enabled = on;
          version.incrementAndGet();
        });
  }

  /** Grows whenever the corrections of some statement may have changed. */
  public long version() {
    return version.get();
  }

  /**
   * The corrections for a query, or for the query that an EXPLAIN explains.
   *
   * @param planning plans the text with some corrections
   */
  public Corrections corrections(
      String role, String schema, String sql, Function<Corrections, PlannedStatement> planning) {
    TrackedStatement statement =
        enabled ? statements.find(role, schema, NormalizedText.of(withoutExplain(sql))) : null;
    PlanLearner learner = statement == null ? null : statement.learner();
    return learner == null
        ? Corrections.NONE
        : learner.corrections(corrections -> alternative(planning.apply(corrections)));
  }

  private PlanLearner.Alternative alternative(PlannedStatement planned) {
    return switch (planned) {
      case PlannedStatement.Explain explain -> alternative(explain.statement());
      case PlannedStatement.Query query ->
          new PlanLearner.Alternative(
              PlanObservation.shapeOf(query.plan()), new PlanCost(tables).of(query.plan()));
      default -> new PlanLearner.Alternative(0, Double.POSITIVE_INFINITY);
    };
  }

  private static String withoutExplain(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    if (tokens.nextSignificant() && tokens.is("explain")) {
      while (tokens.nextSignificant()) {
        if (tokens.is("select") || tokens.is("with")) {
          return sql.substring(tokens.start());
        }
      }
    }
    return sql;
  }

  /** The learner that wants a profile of an execution that starts now, or null. */
  public @Nullable PlanLearner watcher(
      SessionCounters counters, PhysicalPlan plan, long nowMillis) {
    if (!enabled) {
      return null;
    }
    TrackedStatement statement = counters.statement();
    PlanLearner learner = statement.learner();
    if (learner == null && PlanObservation.hasFilter(plan)) {
      learner =
          new PlanLearner(version::incrementAndGet, verdict -> verdicts.accept(statement, verdict));
      statement.setLearner(learner);
    }
    return learner != null && learner.wantsProfile(nowMillis) ? learner : null;
  }

  /** Reads the profile of an execution; {@code complete} if all rows of its result were read. */
  public PlanObservation observe(PhysicalPlan plan, QueryProfile profile, boolean complete) {
    return PlanObservation.of(plan, profile, complete, tables);
  }
}
