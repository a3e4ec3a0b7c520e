package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.parser.expression.JsonPrecedence;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedExecution;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.storage.catalog.CatalogReads.Computed;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The bodies, types and plans that the routines of one session have used last. Confined to the
 * session.
 */
public final class RoutineCache {
  private static final int CAPACITY = 500;

  /** A table that has grown asks for another plan. */
  private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final StatementPlanner planner;
  private final PlanRunner runner;
  private final SessionStatistics statistics;
  private final Map<Key, Computed<Prepared>> plans = recent();
  private final Map<Key, Computed<DeclaredType>> types = recent();
  private final Map<Key, Computed<Boolean>> domains = recent();
  private final Map<FunctionDefinition, Body> bodies = recent();
  private long lastAnonymous;
  private long functionsVersion;

  /**
   * What a plan or a type depends on besides the variables.
   *
   * @param owner the id of the routine, or of the trigger, whose variables the text sees
   * @param body of the routine, which declares the variables and may have been replaced
   */
  private record Key(
      long owner,
      String body,
      Sql sql,
      int limit,
      String user,
      List<String> searchPath,
      @Nullable DefinitionScope definition,
      boolean rowSecurity,
      boolean styledDates,
      boolean externalAccess,
      OptimizerSettings optimizer) {
    static Key of(@Nullable Frame frame, Sql sql, int limit, PlanningContext context) {
      return new Key(
          frame == null ? 0 : frame.owner(),
          frame == null ? "" : frame.definition().body(),
          sql,
          limit,
          context.user(),
          context.searchPath(),
          context.definition(),
          context.rowSecurity(),
          context.styledDates(),
          context.externalAccess(),
          context.optimizer());
    }
  }

  /**
   * A statement that is ready to run.
   *
   * @param type of its rows; without fields where it has none
   * @param callsRoutine whether it calls an interpreted function
   * @param readsTables false if it only computes with variables
   * @param tracker counts its executions for the advisor; null unless it reads or writes tables
   */
  record Prepared(
      EmbeddedPlan plan,
      DeclaredType.Row type,
      @Nullable CompiledPlan query,
      @Nullable CompiledModification modification,
      boolean callsRoutine,
      boolean readsTables,
      @Nullable StatementTracker tracker,
      long plannedNanos) {

    /**
     * Whether it can run again. A procedure may have committed, and COPY has consumed its input.
     */
    boolean isRepeatable() {
      return !(plan.statement() instanceof Command.RunProcedure
          || plan.statement() instanceof Command.CopyFrom);
    }

    /**
     * The values of its parameters; null when the variables have other types than it was planned
     * for.
     */
    @Nullable Object @Nullable [] parameters(Scope scope, RoutineHost host) {
      if (!plan.tables().isEmpty() && !plan.tables().equals(scope.tables())) {
        return null;
      }
      List<EmbeddedPlan.Binding> bindings = plan.bindings();
      List<DataType> wanted = plan.statement().parameters();
      @Nullable Object[] values = new @Nullable Object[bindings.size()];
      for (int i = 0; i < values.length; i++) {
        EmbeddedPlan.Binding binding = bindings.get(i);
        Value value =
            switch (scope.find(binding.names())) {
              case Variable.Scalar scalar when scalar.type().equals(binding.type()) ->
                  scalar.whole();
              case Variable.Fields row when row.type().equals(binding.type()) ->
                  binding.field() == EmbeddedPlan.Binding.WHOLE
                      ? row.whole()
                      : row.field(binding.field()).whole();
              case null, default -> null;
            };
        if (value == null) {
          return null;
        }
        values[i] =
            i >= wanted.size() || value.type().equals(wanted.get(i))
                ? value.boxed()
                : value.as(wanted.get(i), host.execution(values));
      }
      return values;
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

  /** An id that keeps the plans of one DO apart from all others. */
  long anonymousOwner() {
    return --lastAnonymous;
  }

  Body body(FunctionDefinition function) {
    return bodies.computeIfAbsent(
        function,
        key ->
            switch (function.language()) {
              case PLPGSQL -> Body.ofPlpgsql(function.body());
              case SQL ->
                  Body.ofSql(function.body(), !FunctionDefinition.VOID.equals(function.result()));
            });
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
    Key key = Key.of(null, new Sql(text, 0), Statements.ALL_ROWS, context);
    Computed<T> known = cache.get(key);
    if (known == null || !known.reads().holdIn(context.catalog())) {
      known = context.recording(recorded -> planning.apply(text, recorded));
      cache.put(key, known);
    }
    return known.value();
  }

  private void forgetPlansOfOtherFunctions() {
    long version = planner.functions().version();
    if (version != functionsVersion) {
      plans.clear();
      functionsVersion = version;
    }
  }

  /** The plan that was made last for a statement, if it is recent; else null. */
  @Nullable Prepared find(Frame frame, Sql sql, int limit, PlanningContext context) {
    forgetPlansOfOtherFunctions();
    Computed<Prepared> found = plans.get(Key.of(frame, sql, limit, context));
    return found != null
            && System.nanoTime() - found.value().plannedNanos() < VALID_NANOS
            && found.reads().holdIn(context.catalog())
        ? found.value()
        : null;
  }

  /**
   * Plans a statement. A command is not kept: a definition carries the ids of objects that are made
   * once. Nor is an EXECUTE, whose name may be prepared anew.
   */
  Prepared prepare(
      Frame frame, Sql sql, int limit, PlanningContext context, Scope scope, RoutineHost host) {
    forgetPlansOfOtherFunctions();
    Computed<EmbeddedPlan> computed =
        JsonPrecedence.parsing(
            frame.bindsJsonTightly(),
            () -> context.recording(recorded -> planner.plan(sql.text(), recorded, scope)));
    EmbeddedPlan plan = computed.value();
    boolean kept = !(plan.statement() instanceof Command.ExecuteNamed);
    if (plan.statement() instanceof Command.ExecuteNamed(String name)) {
      NamedExecution named =
          planner.plan(sql.text(), context, ParameterCasts.NONE, host.namedStatement(name));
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
    StatementTracker tracker = StatementTracker.ofRoutine(statistics, context, plan, scope);
    long now = System.nanoTime();
    Prepared prepared =
        switch (plan.statement()) {
          case PlannedStatement.Query query ->
              new Prepared(
                  plan,
                  DeclaredType.Row.of(query.columns()),
                  runner.under(context.optimizer()).compile(limited(query.plan(), limit)),
                  null,
                  Effects.callsRoutine(query.plan(), function -> true),
                  Effects.readsTables(query.plan()),
                  tracker,
                  now);
          case PlannedStatement.Modification change ->
              new Prepared(
                  plan,
                  DeclaredType.Row.of(change.columns()),
                  null,
                  runner.under(context.optimizer()).compile(limited(change, limit)),
                  Effects.callsRoutine(change.plan(), function -> true),
                  true,
                  tracker,
                  now);
          default -> new Prepared(plan, DeclaredType.Row.RECORD, null, null, true, true, null, now);
        };
    if (kept && (prepared.query() != null || prepared.modification() != null)) {
      plans.put(Key.of(frame, sql, limit, context), new Computed<>(prepared, computed.reads()));
    }
    return prepared;
  }

  /** A query that makes its calls and takes its locks for its first rows alone. */
  private static PhysicalPlan limited(PhysicalPlan query, int limit) {
    return limit == Statements.ALL_ROWS || !Effects.of(query)
        ? query
        : new PhysicalPlan.Limit(
            query,
            new Expression.Constant((long) limit, DataType.BIGINT),
            null,
            query.columns(),
            query.notes());
  }

  private static PlannedStatement.Modification limited(
      PlannedStatement.Modification change, int limit) {
    return change.plan() instanceof ModifyPlan.WithModifications all
            && StatementTag.of(change).equals(StatementTag.SELECT)
        ? new PlannedStatement.Modification(
            new ModifyPlan.WithModifications(
                all.parts(), limited(all.last(), limit), all.columns(), all.notes(), Set.of()),
            change.columns(),
            change.parameters())
        : change;
  }

  /** Compiles the query for the arguments of a CALL. */
  CompiledPlan compile(PlannedStatement.Query query) {
    return runner.compile(query.plan());
  }
}
