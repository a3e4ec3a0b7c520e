package io.phenixdb.executor.monitor.workload;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.parser.text.NormalizedText;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.advisor.PlanShape;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the {@link PlanLearner}s of a database's statements with its sessions. Thread-safe. */
public final class PlanLearning {
  private static final String EXCEPTIONS = "learn_plans_except";
  private static final int CACHED_CHARACTERS = 2_000_000;
  private static final List<String> FIRST_WORDS =
      List.of("select", "with", "insert", "update", "delete", "merge");

  private final StatementStatistics statements;
  private final TableStatistics tables;
  private final BiConsumer<TrackedStatement, PlanLearner.Verdict> verdicts;
  private final AtomicLong version = new AtomicLong();

  /** Sessions ask about each of their statements once a second. */
  private final Cache<String, NormalizedText> texts =
      Caches.builder()
          .maximumWeight(CACHED_CHARACTERS)
          .<String, NormalizedText>weigher((sql, text) -> sql.length() + text.text().length())
          .build();

  private volatile boolean enabled = true;
  private volatile List<Long> excepted = List.of();

  /** Learning that is turned on. */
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
        "Whether observed row counts correct the estimates of a statement's later plans.",
        () -> enabled,
        on -> {
          enabled = on;
          version.incrementAndGet();
        });
  }

  /** The setting {@code learn_plans_except}. */
  public SystemSetting exceptionSetting() {
    return new SystemSetting(
        EXCEPTIONS,
        "The queryids of the statements that keep their uncorrected plans.",
        new SystemSetting.Given("", "", SettingSource.DEFAULT),
        () -> text(excepted),
        SystemSetting.Context.SYSTEM,
        value -> text(queryIds(value)),
        value -> {
          excepted = queryIds(value);
          version.incrementAndGet();
        });
  }

  /** The statement that takes the learned plan from a query; null if that has been done. */
  public @Nullable String exceptionSql(long queryId) {
    List<Long> ids = new ArrayList<>(excepted);
    if (ids.contains(queryId)) {
      return null;
    }
    ids.add(queryId);
    return "ALTER SYSTEM SET %s = '%s'".formatted(EXCEPTIONS, text(ids));
  }

  private static String text(List<Long> queryIds) {
    return queryIds.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Long> queryIds(String text) {
    try {
      return text.isBlank()
          ? List.of()
          : Stream.of(text.split(",", -1)).map(String::strip).map(Long::valueOf).toList();
    } catch (NumberFormatException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          EXCEPTIONS + " takes queryids of pg_stat_statements, separated by commas",
          e);
    }
  }

  /** Grows whenever the corrections of some statement may have changed. */
  public long version() {
    return version.get();
  }

  /**
   * The corrections for a statement, or for the one that an EXPLAIN explains.
   *
   * @param planning plans the text with some corrections
   */
  public Corrections corrections(
      String role, String schema, String sql, Function<Corrections, PlannedStatement> planning) {
    // While the version is 0, no statement has corrections and the text need not be normalized.
    if (!enabled || version.get() == 0 || sql.length() > StatementSample.MAX_CHARACTERS) {
      return Corrections.NONE;
    }
    NormalizedText text = texts.get(sql, key -> NormalizedText.of(withoutExplain(key)));
    TrackedStatement statement = statements.find(role, schema, text);
    PlanLearner learner =
        statement == null || excepted.contains(statement.queryId()) ? null : statement.learner();
    return learner == null
        ? Corrections.NONE
        : learner.corrections(corrections -> alternative(planning.apply(corrections)));
  }

  private PlanLearner.Alternative alternative(PlannedStatement planned) {
    return switch (planned) {
      case PlannedStatement.Explain explain -> alternative(explain.statement());
      case PlannedStatement.Query query -> alternative(query.plan());
      case PlannedStatement.Modification modification -> alternative(modification.plan());
      case Command _ -> new PlanLearner.Alternative(0, Double.POSITIVE_INFINITY);
    };
  }

  private PlanLearner.Alternative alternative(PhysicalPlan plan) {
    return new PlanLearner.Alternative(PlanShape.of(plan), new PlanCost(tables).of(plan));
  }

  private static String withoutExplain(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    if (tokens.nextSignificant() && tokens.is("explain")) {
      while (tokens.nextSignificant()) {
        if (FIRST_WORDS.stream().anyMatch(tokens::is)) {
          return sql.substring(tokens.start());
        }
      }
    }
    return sql;
  }

  /**
   * The watch of an execution that starts now; null if there is nothing to learn from it.
   *
   * @param used the corrections with which the plan was made
   */
  public @Nullable PlanWatch watch(
      SessionCounters counters, PhysicalPlan plan, Corrections used, long nowMillis) {
    TrackedStatement statement = counters.statement();
    if (!enabled
        || statement.sample() == null
        || (!excepted.isEmpty() && excepted.contains(statement.queryId()))) {
      return null;
    }
    PlanLearner learner = statement.learner();
    if (learner == null) {
      learner =
          statement.adopt(
              new PlanLearner(
                  version::incrementAndGet, verdict -> verdicts.accept(statement, verdict)));
    }
    PlanLearner.Interest interest = learner.interest(nowMillis);
    return interest == PlanLearner.Interest.NONE
        ? null
        : new PlanWatch(learner, plan, used, interest == PlanLearner.Interest.PROFILE, tables);
  }
}
