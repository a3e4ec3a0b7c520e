package io.phenixdb.planner;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.expression.BitwiseAnd;
import io.phenixdb.parser.graph.EntityStatement;
import io.phenixdb.parser.routine.CallProcedure;
import io.phenixdb.parser.statement.ExplainStatement;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.binder.value.TypingTrace;
import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.planner.cache.PlanCache.PlannedTemplate;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.cache.literal.TemplatePlan;
import io.phenixdb.planner.cache.literal.TemplatePlanner;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.planner.cache.parameter.ParameterUses;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.logical.lookup.BuiltInCalls;
import io.phenixdb.planner.logical.lookup.NameSuggestions;
import io.phenixdb.planner.lowering.distribute.FragmentPlanner;
import io.phenixdb.planner.migration.DumpedDefinitions;
import io.phenixdb.planner.migration.Migrations;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.planner.optimizer.selectivity.SampleValues;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedExecution;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.ShownResults;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.planner.rewrite.graph.EntityStatements;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.rewrite.routine.VariableParameters;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.security.access.StatementAuthorization;
import io.phenixdb.planner.statement.ddl.ChangeBinder;
import io.phenixdb.planner.statement.ddl.CommandPlanner;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.planner.statement.dml.ModificationPlanner;
import io.phenixdb.planner.statement.dml.ReferentialUpdatePlanner;
import io.phenixdb.planner.statement.query.ExecuteArguments;
import io.phenixdb.planner.statement.query.PlannerServices;
import io.phenixdb.planner.statement.query.QuerySubstitute;
import io.phenixdb.planner.statement.query.QueryTracing;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.PlanningErrors;
import io.phenixdb.planner.syntax.error.PlanningLimits;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.runtime.memory.Caches;
import java.lang.invoke.MethodHandles;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexSimplify;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The planner: parse, bind, rewrite by a fixed program, lower. Thread-safe. */
public final class CalcitePlanner implements StatementPlanner {
  private static final int CACHED_TEXTS = 2_000;
  private static final int CACHED_TEXT_CHARACTERS = 20_000;

  static {
    // It asserts that a call's type is nullable only if an operand's is, which Calcite's own
    // merging
    // of projections does not preserve. Only the converse matters, and verification mode checks it.
    requireNonNull(RexSimplify.class.getClassLoader())
        .setClassAssertionStatus(RexSimplify.class.getName(), false);
  }

  private final PlanCache cache = new PlanCache();
  private final @Nullable PlanCache shared;
  private final TemplatePlanner templates = new TemplatePlanner();
  private final Cache<String, Map<Integer, ParameterUse>> uses =
      Caches.builder().maximumSize(CACHED_TEXTS).build();
  private final Verification verification = new Verification();
  private final CommandPlanner commands = new CommandPlanner();
  private final PlannerServices services;

  /**
   * The planner of a database that may be a branch.
   *
   * @param shared the plans of all branches of its template, or null. A branch uses them until it
   *     is analyzed or gets a Java function.
   */
  public CalcitePlanner(
      FileTables files, ConstantEvaluation constants, @Nullable PlanCache shared) {
    this(files, constants, new RegisteredFunctions(), null, shared);
  }

  /** A planner that hands bound queries to a substitute for the optimizer, unless that is null. */
  public CalcitePlanner(
      FileTables files,
      ConstantEvaluation constants,
      RegisteredFunctions functions,
      @Nullable QuerySubstitute substitute) {
    this(files, constants, functions, substitute, null);
  }

  private CalcitePlanner(
      FileTables files,
      ConstantEvaluation constants,
      RegisteredFunctions functions,
      @Nullable QuerySubstitute substitute,
      @Nullable PlanCache shared) {
    this.services =
        new PlannerServices(
            new PropertyGraphSupport(files, functions), constants, functions, substitute);
    this.shared = shared;
    functions.onChange(cache::clear);
  }

  /** See {@link PlannerPreload}. The sample statement only loads the parser's classes. */
  static void initializeClasses() {
    var _ = PhenixParser.parseStatement("SELECT a FROM t WHERE b = ? ORDER BY c LIMIT 1");
    try {
      for (Class<?> type :
          List.of(QueryOptimizer.class, DefaultRelMetadataProvider.class, RelMetadataQuery.class)) {

        MethodHandles.lookup().ensureInitialized(type);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The number of parameters in a statement, which need not have a plan. */
  public static int parameterCount(String sql) {
    BitSet indexes = new BitSet();
    PhenixParser.parseStatement(
        sql,
        parameter -> {
          indexes.set(parameter.getIndex());
          return parameter;
        });
    return indexes.length();
  }

  @Override
  public RegisteredFunctions functions() {
    return services.functions();
  }

  @Override
  public Verification verification() {
    return verification;
  }

  @Override
  public Map<Integer, ParameterUse> parameterUses(String sql) {
    Function<String, Map<Integer, ParameterUse>> find =
        text -> ParameterUses.of(PhenixParser.parseStatement(text));
    return sql.length() <= CACHED_TEXT_CHARACTERS ? uses.get(sql, find) : find.apply(sql);
  }

  @Override
  public PlannedStatement plan(String sql, PlanningContext context, ParameterCasts casts) {
    return cached(
        sql,
        List.of(sql, casts),
        context,
        now -> planAnew(sql, now, casts, new SampleValues(List.of())));
  }

  @Override
  public NamedExecution plan(
      String sql, PlanningContext context, ParameterCasts casts, NamedStatement named) {
    ExecuteArguments arguments =
        translating(
            sql,
            context,
            () -> PhenixParser.parseStatement(sql, casts::apply),
            whole -> new ExecuteArguments(whole, named));
    PlannedStatement statement =
        cached(
            sql + named.sql(),
            List.of(sql, casts, named),
            context,
            now ->
                translating(
                    named.sql(),
                    now,
                    () -> arguments.statement(new StatementScope(now, services)),
                    tree -> planFor(tree, now, new SampleValues(List.of()))));
    return new NamedExecution(
        statement,
        arguments.query() instanceof SqlNode values
            ? translating(
                sql,
                context,
                () -> values,
                query -> new StatementScope(context, services).query(query, statement.parameters()))
            : null,
        arguments.text());
  }

  /**
   * A plan from the cache, or a new one.
   *
   * @param source all that the plan depends on beside the context
   */
  private PlannedStatement cached(
      String sql,
      Object source,
      PlanningContext context,
      Function<PlanningContext, PlannedStatement> planning) {
    boolean cacheable =
        !context.internal()
            && context.resolution().binding() == null
            && context.catalog().isCommitted()
            && sql.length() <= CACHED_TEXT_CHARACTERS;
    return cacheable
        ? cacheFor(context).plan(source, functions().version(), context, planning)
        : planning.apply(context);
  }

  /** The versions of statistics and functions say nothing across databases, unless they are 0. */
  private PlanCache cacheFor(PlanningContext context) {
    return shared != null && functions().version() == 0 && context.statistics().version() == 0
        ? shared
        : cache;
  }

  @Override
  public PlannedStatement plan(Substatement part, PlanningContext context) {
    StatementTree own = (StatementTree) part;
    try {
      return PlanningLimits.ofBuilt(
          () -> own.syntax().apply(context.catalog()),
          tree ->
              planFor(tree, context.withVariables(own.variables()), new SampleValues(List.of())));
    } catch (RuntimeException | StackOverflowError | AssertionError e) {
      throw PlanningErrors.translate(e);
    }
  }

  @Override
  public PlannedStatement planForValues(
      String sql, PlanningContext context, ParameterCasts casts, List<Object> values) {
    return planAnew(sql, context, casts, new SampleValues(values));
  }

  @Override
  public @Nullable LiteralTemplate template(String sql, Catalog catalog) {
    return templates.template(sql, catalog);
  }

  @Override
  public @Nullable TemplatePlan plan(LiteralTemplate template, PlanningContext context) {
    return cacheFor(context)
        .planTemplate(template, functions().version(), context, now -> planTemplate(template, now));
  }

  private PlannedTemplate planTemplate(LiteralTemplate template, PlanningContext context) {
    TemplatePlanner.Planning planning =
        (sql, casts, sample, trace) ->
            translating(
                sql,
                context,
                () -> PhenixParser.parseStatement(sql, casts::apply),
                statement -> trace.during(() -> planFor(statement, context, sample)));
    TypingTrace meaning = new TypingTrace();
    PlannedStatement written =
        planning.plan(template.sql(), ParameterCasts.NONE, new SampleValues(List.of()), meaning);
    return new PlannedTemplate(written, templates.plan(template, written, meaning, planning));
  }

  @Override
  public ReferentialUpdate plan(RowRules.Change change, PlanningContext context) {
    try {
      return ReferentialUpdatePlanner.plan(change, new StatementScope(context, services));
    } catch (RuntimeException e) {
      throw PlanningErrors.translate(e);
    }
  }

  @Override
  public EmbeddedPlan plan(String sql, PlanningContext context, Variables variables) {
    VariableParameters parameters = new VariableParameters(variables);
    PlannedStatement planned =
        translating(
            sql,
            context,
            () -> PhenixParser.parseReplacing(sql, parameters::noteWritten),
            statement -> planEmbedded(statement, context, parameters, variables));
    return new EmbeddedPlan(planned, parameters.bindings(), variables.tables());
  }

  @Override
  public @Nullable TemplatePlan plan(
      LiteralTemplate template, PlanningContext context, Variables variables) {
    VariableParameters parameters = new VariableParameters(variables);
    TemplatePlanner.Planning planning =
        (sql, casts, sample, trace) ->
            translating(
                sql,
                context,
                () ->
                    PhenixParser.parseReplacing(
                        sql,
                        leaf ->
                            leaf instanceof SqlDynamicParam parameter
                                ? casts.apply(parameter)
                                : parameters.noteWritten(leaf)),
                statement ->
                    trace.during(() ->
                        sample.during(
                            () -> planEmbedded(statement, context, parameters, variables))));
    TypingTrace meaning = new TypingTrace();
    PlannedStatement written =
        planning.plan(template.sql(), ParameterCasts.NONE, new SampleValues(List.of()), meaning);
    TemplatePlan plan =
        parameters.bindings().isEmpty()
            ? templates.plan(template, written, meaning, planning)
            : null;
    // A record takes other types from a cast than from a literal.
    return plan != null && rowOf(plan.statement()).equals(rowOf(written)) ? plan : null;
  }

  private static DeclaredType.Row rowOf(PlannedStatement statement) {
    return switch (statement) {
      case PlannedStatement.Query query -> DeclaredType.Row.of(query.columns()).unconstrained();
      case PlannedStatement.Modification change ->
          DeclaredType.Row.of(change.columns()).unconstrained();
      default -> DeclaredType.Row.RECORD;
    };
  }

  private PlannedStatement planEmbedded(
      SqlNode statement,
      PlanningContext context,
      VariableParameters parameters,
      Variables variables) {
    return plan(
        statement,
        seesVariables(statement) ? context.withVariables(parameters) : context,
        variables.tables());
  }

  /** Definitions and utility statements see no variables, as in PostgreSQL. */
  private static boolean seesVariables(SqlNode statement) {
    return !(statement instanceof Statement)
        || statement instanceof CallProcedure
        || statement instanceof ExplainStatement
        || statement instanceof WithStatement
        || statement instanceof EntityStatement
        || (statement instanceof CreateTable create && create.query() != null);
  }

  @Override
  public DeclaredType declaredType(String text, PlanningContext context) {
    try {
      return new RoutineTypes(context, new StatementScope(context, services)).of(text);
    } catch (RuntimeException e) {
      throw PlanningErrors.translate(e);
    }
  }

  @Override
  public Command bind(Command command, PlanningContext context, ConstantTexts texts) {
    return defining(context, scope -> new ChangeBinder(scope, texts).bind(command));
  }

  @Override
  public PendingMigrations migrations(Catalog stored, @Nullable LongSupplier newObjectIds) {
    return defining(
        new PlanningContext(
            stored,
            Catalog.DEFAULT_SCHEMA,
            AccessControl.NO_USER,
            _ -> 1,
            newObjectIds == null ? () -> 0 : newObjectIds,
            GeneratedKeys.NONE),
        scope -> Migrations.pending(scope, newObjectIds != null));
  }

  @Override
  public List<String> checkDefinitions(PlanningContext context, ConstantTexts texts) {
    return defining(context, scope -> scope.definitions().problems(texts));
  }

  private <T> T defining(PlanningContext context, Function<DdlScope, T> work) {
    Supplier<T> planning =
        () -> work.apply(DdlScope.of(context, new StatementScope(context, services)));
    try {
      return PlanningLimits.ofAnyDepth(planning);
    } catch (RuntimeException | StackOverflowError | AssertionError e) {
      throw PlanningErrors.translate(e);
    }
  }

  private PlannedStatement planAnew(
      String sql, PlanningContext context, ParameterCasts casts, SampleValues sample) {
    boolean dumped = DumpedDefinitions.isMarked(sql);
    return translating(
        sql,
        context,
        () -> BitwiseAnd.parsing(dumped, () -> PhenixParser.parseStatement(sql, casts::apply)),
        statement ->
            dumped
                ? DumpedDefinitions.translating(
                    planFor(statement, context, sample),
                    now -> DdlScope.of(now, new StatementScope(now, services)))
                : planFor(statement, context, sample));
  }

  private PlannedStatement planFor(
      SqlNode statement, PlanningContext context, SampleValues sample) {
    return sample.during(() -> ShownResults.of(plan(statement, context, Map.of())));
  }

  private static <T> T translating(
      String sql, PlanningContext context, Supplier<SqlNode> parse, Function<SqlNode, T> plan) {
    try {
      SqlNode statement = parse.get();
      // A deep statement is planned on another thread.
      return PlanningLimits.within(
          sql.length(), PhenixParser.depth(statement), () -> plan.apply(statement));
    } catch (RuntimeException e) {
      throw NameSuggestions.addTo(PlanningErrors.translate(e), sql, context.catalog());
    } catch (StackOverflowError | AssertionError e) {
      throw PlanningErrors.translate(e);
    }
  }

  /** Plans a tree, which may read the transition tables of a trigger. */
  private PlannedStatement plan(
      SqlNode statement, PlanningContext context, Map<String, DeclaredType.Row> tables) {
    PlannedStatement planned =
        verification.during(context.optimizer(), () -> planTree(statement, context, tables));
    if (context.optimizer().verification()
        && PlannedStatement.physicalPlan(planned) instanceof PhysicalPlan plan) {
      verification.finish(plan);
    }
    return planned;
  }

  private PlannedStatement planTree(
      SqlNode statement, PlanningContext context, Map<String, DeclaredType.Row> tables) {
    if (statement instanceof ExplainStatement explain) {
      PlannedStatement explained = plan(explain.statement, context, tables);
      return explained instanceof Command.ExecuteNamed
          ? explained
          : new PlannedStatement.Explain(
              ShownResults.of(explained),
              explain.options.analyze(),
              switch (explain.options.format()) {
                case TEXT -> PlannedStatement.Explain.Form.TEXT;
                case JSON -> PlannedStatement.Explain.Form.POSTGRES_JSON;
                case NATIVE -> PlannedStatement.Explain.Form.JSON;
                case XML -> PlannedStatement.Explain.Form.POSTGRES_XML;
                case YAML -> PlannedStatement.Explain.Form.POSTGRES_YAML;
              },
              explain.options.verbose());
    }
    if (statement instanceof EntityStatement entity) {
      // What these statements return teaches no graph.
      PlannedStatement planned =
          planTree(EntityStatements.rewrite(entity, context), context, tables);
      return planned instanceof PlannedStatement.Query query
          ? new PlannedStatement.Query(query.plan(), query.columns(), query.parameters())
          : planned;
    }
    boolean defines =
        !context.catalog().servers().isEmpty() && CommandPlanner.onlyDefines(statement);
    PlanningContext own = defines ? context.withoutForeignSources() : context;
    StatementScope scope = new StatementScope(own, services);
    PlannedStatement local = planIn(scope, statement, tables);
    if (PlannedStatement.physicalPlan(local) instanceof PhysicalPlan plan
        && scope.overlookedRoutines(plan)) {
      scope = new StatementScope(own, services);
      scope.noteAnyTableChanges();
      local = planIn(scope, statement, tables);
    } else if (local instanceof PlannedStatement.Query query
        && scope.readsLearningTable()
        && !(statement instanceof Statement)
        && context.resolution().variables() == null
        && !context.internal()
        && services.substitute() == null) {
      local = QueryTracing.traced(query, statement, new StatementScope(own, services));
    }
    return services.substitute() == null ? FragmentPlanner.plan(local, context) : local;
  }

  private PlannedStatement planIn(
      StatementScope scope, SqlNode statement, Map<String, DeclaredType.Row> tables) {
    PlanningContext context = scope.context();
    tables.forEach(
        (name, row) -> scope.addNamed(scope.reading(Trees.withItem(name), name, row.columns())));
    // A DELETE from a continuous aggregate is a command.
    PlannedStatement planned =
        statement instanceof DeleteStatement ? commands.plan(statement, context, scope) : null;
    if (planned == null) {
      planned = ModificationPlanner.plan(statement, scope);
    }
    if (planned == null) {
      SqlNode command =
          statement instanceof Statement
              ? BuiltInCalls.qualifiedIfHidden(statement, context)
              : statement;
      planned = commands.plan(command, scope.context(), scope);
    }
    return planned == null
        ? ModificationPlanner.asStatement(scope.query(statement))
        : StatementAuthorization.authorize(planned, context, scope::isAuthorized);
  }
}
