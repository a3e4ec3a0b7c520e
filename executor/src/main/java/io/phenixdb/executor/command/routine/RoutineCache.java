package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.parser.expression.JsonPrecedence;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.cache.literal.TemplatePlan;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.ExactSearch;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.optimizer.selectivity.ValueEstimates;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedExecution;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.storage.catalog.CatalogReads;
import io.phenixdb.storage.catalog.CatalogReads.Computed;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bodies, types and plans that the routines of one session have used last. Confined to the
 * session.
 */
public final class RoutineCache {
  private static final int CAPACITY = 500;

  /** The owner of all DO blocks. They share plans, which hold wherever their variables do. */
  static final long ANONYMOUS = -1;

  private final StatementPlanner planner;
  private final PlanRunner runner;
  private final SessionStatistics statistics;
  private final Map<Key, Kept> plans = recent();
  private final Map<Key, Computed<DeclaredType>> types = recent();
  private final Map<Key, Computed<Boolean>> domains = recent();
  private final Map<FunctionDefinition, CompiledRoutine> routines = recent();
  private long functionsVersion;

  /**
   * What a plan or a type depends on besides the variables.
   *
   * @param owner the id of the routine, or of the trigger, whose variables the text sees
   * @param body of the routine, which declares the variables and may have been replaced
   * @param source a {@link RoutineSql}, a template with its limit, or the text of a type
   */
  private record Key(
      long owner,
      String body,
      Object source,
      String user,
      List<String> searchPath,
      @Nullable DefinitionScope definition,
      boolean rowSecurity,
      boolean styledDates,
      boolean externalAccess,
      ExactSearch exactSearch,
      OptimizerSettings optimizer) {
    static Key of(@Nullable Frame frame, Object source, PlanningContext context) {
      boolean shared = frame == null || frame.owner() == ANONYMOUS;
      return new Key(
          frame == null ? 0 : frame.owner(),
          frame == null || shared ? "" : frame.definition().body(),
          shared && source instanceof RoutineSql sql ? sql.anywhere() : source,
          context.user(),
          context.searchPath(),
          context.definition(),
          context.rowSecurity(),
          context.styledDates(),
          context.externalAccess(),
          context.exactSearch(),
          context.optimizer());
    }
  }

  /**
   * A plan and what it depends on.
   *
   * @param plan null for a template that cannot stand for its statements
   */
  private record Kept(
      @Nullable RoutinePlan plan,
      CatalogReads catalog,
      VariableReads variables,
      ValueEstimates estimates) {
    boolean holds(Frame frame, PlanningContext context, Scope scope) {
      return (plan == null || plan.isRecent())
          && catalog.holdIn(context.catalog())
          && (frame.owner() != ANONYMOUS || variables.holdIn(scope));
    }
  }

  /** An empty cache. */
  public RoutineCache(StatementPlanner planner, PlanRunner runner, SessionStatistics statistics) {
    this.statistics = statistics;
    this.planner = planner;
    this.runner = runner;
  }

  private static <K, V> Map<K, V> recent() {
    return new LinkedHashMap<>(16, 0.75f, true) {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > CAPACITY;
      }
    };
  }

  CompiledRoutine compiled(FunctionDefinition function) {
    return routines.computeIfAbsent(function, CompiledRoutine::new);
  }

  /** Changes with the Java functions. */
  long functionsVersion() {
    return planner.functions().version();
  }

  DeclaredType type(String text, PlanningContext context) {
    return cached(types, text, context, planner::declaredType);
  }

  boolean isDomain(String text, PlanningContext context) {
    return cached(domains, text, context, (type, in) -> RoutineTypes.domainId(type, in) != 0);
  }

  private static <T> T cached(
      Map<Key, Computed<T>> cache,
      String text,
      PlanningContext context,
      BiFunction<String, PlanningContext, T> planning) {
    Key key = Key.of(null, text, context);
    Computed<T> known = cache.get(key);
    if (known == null || !known.reads().holdIn(context.catalog())) {
      known = context.recording(recorded -> planning.apply(text, recorded));
      cache.put(key, known);
    }
    return known.value();
  }

  private void forgetPlansOfOtherFunctions() {
    long version = functionsVersion();
    if (version != functionsVersion) {
      plans.clear();
      functionsVersion = version;
    }
  }

  /** The plan that was made last for a statement, if it is recent; else null. */
  @Nullable RoutinePlan find(Frame frame, RoutineSql sql, PlanningContext context, Scope scope) {
    forgetPlansOfOtherFunctions();
    Kept kept = plans.get(Key.of(frame, sql, context));
    return kept != null && kept.holds(frame, context, scope) ? kept.plan() : null;
  }

  /** Plans a statement. Those of EXECUTE and DO share a plan if they differ only in literals. */
  RoutinePlan prepare(
      Frame frame, RoutineSql sql, PlanningContext context, Scope scope, RoutineHost host) {
    forgetPlansOfOtherFunctions();
    boolean varies =
        sql.origin() == RoutineSql.Origin.EXECUTE
            || (sql.origin() == RoutineSql.Origin.STATEMENT && frame.owner() == ANONYMOUS);
    if (varies
        && planner.template(sql.sql().text(), context.catalog()) instanceof LiteralTemplate template
        && planOf(template, sql.limit(), frame, context, scope) instanceof RoutinePlan shared
        && host.literals(template, shared.plan().statement().parameters())
            instanceof Object[] values) {
      return shared.withLiterals(values);
    }
    return planAsWritten(frame, sql, context, scope, host);
  }

  /** Null if the statement is to be planned as it is written. */
  private @Nullable RoutinePlan planOf(
      LiteralTemplate template, int limit, Frame frame, PlanningContext context, Scope scope) {
    Key key = Key.of(frame, List.of(template.key(), limit), context);
    Kept kept = plans.get(key);
    if (kept == null || !kept.holds(frame, context, scope)) {
      VariableReads variables = new VariableReads(scope.conflict());
      Computed<Optional<TemplatePlan>> computed =
          recording(
              frame,
              context,
              in -> Optional.ofNullable(planner.plan(template, in, variables.recording(scope))));
      TemplatePlan planned = computed.value().orElse(null);
      kept =
          planned == null
              ? new Kept(null, computed.reads(), variables, ValueEstimates.NONE)
              : new Kept(
                  compile(
                      new EmbeddedPlan(planned.statement(), List.of(), scope.tables()),
                      limit,
                      context,
                      scope,
                      true),
                  computed.reads(),
                  variables,
                  planned.estimates());
      plans.put(key, kept);
    }
    return kept.estimates().holdFor(template.values())
            && kept.plan() instanceof RoutinePlan plan
            && plan.plan().tables().equals(scope.tables())
        ? plan
        : null;
  }

  private static <T> Computed<T> recording(
      Frame frame, PlanningContext context, Function<PlanningContext, T> planning) {
    return JsonPrecedence.parsing(frame.bindsJsonTightly(), () -> context.recording(planning));
  }

  /** The plan of SQL's EXECUTE is not kept, because its name may be prepared anew. */
  private RoutinePlan planAsWritten(
      Frame frame, RoutineSql sql, PlanningContext context, Scope scope, RoutineHost host) {
    String text = sql.sql().text();
    VariableReads variables = new VariableReads(scope.conflict());
    Computed<EmbeddedPlan> computed =
        recording(frame, context, in -> planner.plan(text, in, variables.recording(scope)));
    EmbeddedPlan plan = computed.value();
    boolean mayKeep = !(plan.statement() instanceof Command.ExecuteNamed);
    if (plan.statement() instanceof Command.ExecuteNamed(String name)) {
      NamedExecution named =
          planner.plan(text, context, ParameterCasts.NONE, host.namedStatement(name));
      if (named.arguments() != null) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "in a routine, a prepared statement takes only constants");
      }
      plan = new EmbeddedPlan(named.statement(), List.of(), Map.of());
    }
    if (plan.statement() instanceof Command.CopyFrom copy
        ? copy.file() == null
        : plan.statement() instanceof PlannedStatement.Query query
            && query.plan() instanceof PhysicalPlan.Records) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "a routine cannot COPY from or to the client");
    }
    RoutinePlan prepared = compile(plan, sql.limit(), context, scope, mayKeep);
    if (prepared.isKept()) {
      plans.put(
          Key.of(frame, sql, context),
          new Kept(prepared, computed.reads(), variables, ValueEstimates.NONE));
    }
    return prepared;
  }

  private RoutinePlan compile(
      EmbeddedPlan plan, int limit, PlanningContext context, Scope scope, boolean mayKeep) {
    StatementTracker tracker = StatementTracker.ofRoutine(statistics, context, plan, scope);
    return RoutinePlan.of(plan, limit, runner.under(context.optimizer()), tracker, mayKeep);
  }

  /** Compiles the query for the arguments of a CALL. */
  CompiledPlan compile(PlannedStatement.Query query) {
    return runner.compile(query.plan());
  }
}
