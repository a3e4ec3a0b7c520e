package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.learning.TracedPlan;
import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementOrigin;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.NamedStatements;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.cache.literal.TemplatePlan;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.planner.catalog.context.ExactSearch;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.Resolution;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.PerturbedStatistics;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedExecution;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans and compiles the statements of one session and keeps the latest ones, so that a text that
 * comes again and again is not planned again. Confined to the session.
 */
final class StatementPreparer {
  /** Plans kept; beyond it the one that was used longest ago goes. */
  private static final int CAPACITY = 64;

  /** Longer texts are mostly inserts of many rows: they do not come again, and take memory. */
  private static final int MAX_KEPT_CHARACTERS = 20_000;

  private final SessionServices services;
  private final PlanningWatch watch;
  private final @Nullable TokenLimits token;
  private String user;

  /** The session's user if the session created the first role; else null. */
  private @Nullable String founder;

  private final @Nullable String trusted;
  private SessionFacts session = SessionFacts.NONE;

  private final Map<Key, PreparedPlan> plans =
      new LinkedHashMap<>(CAPACITY * 2, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, PreparedPlan> eldest) {
          return size() > CAPACITY;
        }
      };

  private final SessionStatistics statistics;
  private final TemplatePlans templates = new TemplatePlans();
  private final NamedStatements named = new NamedStatements(this::clear);
  private final String temporarySchema;
  private List<String> laterSchemas = List.of();
  private PreparedPlan.Epoch epoch;
  private OptimizerSettings optimizer = OptimizerSettings.DEFAULT;
  private ExactSearch exactSearch = ExactSearch.OFF;

  private boolean externalAccess = true;
  private boolean rowSecurity = true;
  private boolean styledDates;
  private long version;

  private record Key(String sql, GeneratedKeys generatedKeys, ParameterCasts casts) {
    /** The text alone spreads the keys, and this runs for every statement. */
    @Override
    public int hashCode() {
      return sql.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key
          && sql.equals(key.sql)
          && generatedKeys.equals(key.generatedKeys)
          && casts.equals(key.casts);
    }
  }

  /**
   * No plans yet.
   *
   * @param temporarySchema where the session's temporary tables stand
   */
  StatementPreparer(
      SessionServices services, PlanningWatch watch, Identity identity, String temporarySchema) {
    this.watch = watch;
    this.epoch = new PreparedPlan.Epoch(services);
    this.statistics = new SessionStatistics(services.statements());
    this.services = services;
    this.user = identity.user();
    this.trusted = identity.trusted() ? identity.user() : null;
    this.token = identity.token() == null ? null : identity.limits();
    this.temporarySchema = temporarySchema;
  }

  /** What PREPARE has named. */
  NamedStatements namedStatements() {
    return named;
  }

  /**
   * A plan for a text that is run once, from the cache, from the text's template or made now. With
   * a template's plan the text is not kept: it is not likely to come again.
   */
  PreparedPlan prepareOnce(
      String sql,
      Catalog catalog,
      String schema,
      @Nullable Transaction transaction,
      ValueConversion converter) {
    Key key = new Key(sql, GeneratedKeys.NONE, ParameterCasts.NONE);
    LiteralTemplate template =
        plans.containsKey(key) ? null : services.planner().template(sql, catalog);
    PreparedPlan shared = template == null ? null : prepare(template, catalog, schema);
    PreparedPlan bound =
        template == null || shared == null ? null : TemplatePlans.bind(shared, template, converter);
    return bound != null ? bound : prepare(key, catalog, schema, transaction, null);
  }

  private @Nullable PreparedPlan prepare(LiteralTemplate template, Catalog catalog, String schema) {
    forgetOutdatedPlans();
    PreparedPlan cached = templates.find(template);
    if (cached != null && cached.fits(catalog, user, schema)) {
      return cached;
    }
    Key written = new Key(template.sql(), GeneratedKeys.NONE, ParameterCasts.NONE);
    PlanningContext context =
        learnedContext(written, written.sql(), catalog, schema, this::newObjectId);
    TemplatePlan chosen =
        watch
            .watch(
                template.sql(),
                () -> Optional.ofNullable(services.planner().plan(template, context)))
            .orElse(null);
    if (chosen == null) {
      return null;
    }
    if (cached != null && isPlanOf(cached, chosen.statement(), catalog, schema)) {
      cached.confirmation().renew(epoch);
      return cached;
    }
    Key key = new Key(template.key().text(), GeneratedKeys.NONE, ParameterCasts.NONE);
    PreparedPlan plan = compile(key, new NamedExecution(chosen.statement()), context);
    templates.put(template, plan, chosen.estimates());
    return plan;
  }

  private PreparedPlan compile(Key key, NamedExecution execution, PlanningContext context) {
    PlannedStatement planned = execution.statement();
    Catalog catalog = context.catalog();
    String schema = context.schema();
    return new PreparedPlan(
        key.sql(),
        key.generatedKeys(),
        key.casts(),
        catalog,
        user,
        schema,
        planned,
        body(planned),
        columns(planned),
        List.of(),
        execution.arguments() instanceof PlannedStatement.Query query
            ? new ComputedArguments((PreparedPlan.QueryBody) body(query), query.parameters())
            : null,
        new PreparedPlan.Confirmation(epoch),
        tracker(key, planned, catalog, schema).countedAs(execution.sql()),
        context.statistics().corrections());
  }

  private StatementTracker tracker(
      Key key, PlannedStatement planned, Catalog catalog, String schema) {
    StatementOrigin origin =
        new StatementOrigin(
            user, rightsOf(user, catalog), schema, laterSchemas, key.casts(), catalog.version());
    return StatementTracker.of(statistics, origin, planned);
  }

  SessionStatistics statistics() {
    return statistics;
  }

  /** Forgets all plans, and hands the session's counters over to the database. */
  void close() {
    clear();
    statistics.close();
  }

  /** A plan that fits the catalog, from the cache or made now. */
  PreparedPlan prepare(
      String sql,
      GeneratedKeys generatedKeys,
      ParameterCasts casts,
      Catalog catalog,
      String schema,
      @Nullable Transaction transaction) {
    return prepare(new Key(sql, generatedKeys, casts), catalog, schema, transaction, null);
  }

  /**
   * The plan of a prepared statement, or another one when the planner would choose it now; a
   * statement keeps its plan also when the session has forgotten it for others.
   */
  PreparedPlan renewed(
      PreparedPlan plan, Catalog catalog, String schema, @Nullable Transaction transaction) {
    return withCasts(plan, plan.casts(), catalog, schema, transaction, plan);
  }

  /**
   * A plan of the same statement whose parameters have other types.
   *
   * @param own such a plan that the caller has kept, or null
   */
  PreparedPlan withCasts(
      PreparedPlan plan,
      ParameterCasts casts,
      Catalog catalog,
      String schema,
      @Nullable Transaction transaction,
      @Nullable PreparedPlan own) {
    return prepare(
        new Key(plan.sql(), plan.generatedKeys(), casts), catalog, schema, transaction, own);
  }

  /** What a statement does with its parameters, by their indexes. */
  Map<Integer, ParameterUse> parameterUses(PreparedPlan plan) {
    return services.planner().parameterUses(plan.sql());
  }

  private PreparedPlan prepare(
      Key key,
      Catalog catalog,
      String schema,
      @Nullable Transaction transaction,
      @Nullable PreparedPlan own) {
    forgetOutdatedPlans();
    PreparedPlan cached = plans.getOrDefault(key, own);
    if (cached != null && cached.fits(catalog, user, schema)) {
      return cached;
    }
    String sql = key.sql();

    LongSupplier newId = transaction == null ? this::newObjectId : transaction::newObjectId;
    PlanningContext context = learnedContext(key, sql, catalog, schema, newId);
    NamedExecution execution = watched(key, context);
    if (execution.sql() instanceof String counted) {
      context = learnedContext(key, counted, catalog, schema, newId);
      execution =
          context.statistics().corrections().equals(Corrections.NONE)
              ? execution
              : watched(key, context);
    }
    PlannedStatement planned = execution.statement();
    if (cached != null
        && cached.arguments() == null
        && isPlanOf(cached, planned, catalog, schema)) {
      cached.confirmation().renew(epoch);
      return cached;
    }
    PreparedPlan plan = compile(key, execution, context);
    if (plan.reusable() && sql.length() <= MAX_KEPT_CHARACTERS) {
      plans.put(key, plan);
    }
    return plan;
  }

  private NamedExecution watched(Key key, PlanningContext context) {
    return watch.watch(key.sql(), () -> plan(key, context));
  }

  /** The plan of a text; for an EXECUTE, that of the statement which it names. */
  private NamedExecution plan(Key key, PlanningContext context) {
    PlannedStatement planned = services.planner().plan(key.sql(), context, key.casts());
    return planned instanceof Command.ExecuteNamed execute
        ? services.planner().plan(key.sql(), context, key.casts(), named.find(execute.name()))
        : new NamedExecution(planned);
  }

  /** The planner keeps plans too: the same object means the same choice. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isPlanOf(
      PreparedPlan cached, PlannedStatement planned, Catalog catalog, String schema) {
    return cached.planned() == planned
        && cached.user().equals(user)
        && cached.schema().equals(schema)
        && cached.catalog().version() == catalog.version();
  }

  /** The context of the statements that a command runs as parts of itself. */
  PlanningContext partContext(String schema, Transaction transaction, boolean internal) {
    return context(
        GeneratedKeys.NONE, transaction.catalog(), schema, transaction::newObjectId, internal);
  }

  /** The session's user stays a superuser as long as no role has that name. */
  void keepRightsOf(String name) {
    founder = name;
    version++;
  }

  /** Lets plans ask about the session. */
  void askOf(SessionFacts facts) {
    session = facts;
    version++;
  }

  /**
   * The user whose privileges a name has in this session. A user that came in without a login and
   * is no role stands for the bootstrap superuser until a login is needed.
   */
  String rightsOf(String name, Catalog catalog) {
    AccessControl access = catalog.access();
    boolean isFounder =
        access.role(name) instanceof RoleDefinition role
            ? role.traits().founder()
            : name.equals(founder)
                || (name.equals(trusted) && !access.isOpen() && !access.needsLogin());
    return isFounder ? AccessControl.NO_USER : name;
  }

  /** The context of a statement, with what the executions counted under a text have taught. */
  private PlanningContext learnedContext(
      Key key, String counted, Catalog catalog, String schema, LongSupplier newId) {
    Function<Corrections, PlanningContext> contexts =
        learned -> context(key.generatedKeys(), catalog, schema, newId, false, learned);
    Function<Corrections, PlannedStatement> planning =
        learned -> watch.watch(key.sql(), () -> plan(key, contexts.apply(learned)).statement());
    return contexts.apply(
        optimizer.choosesBestPlans()
            ? services.learning().corrections(user, schema, counted, planning)
            : Corrections.NONE);
  }

  /** What the statements of a routine are planned with. */
  PlanningContext context(String schema, Transaction transaction) {
    return context(
        GeneratedKeys.NONE, transaction.catalog(), schema, transaction::newObjectId, false);
  }

  /** Changes whenever {@link #context} may for the same arguments and catalog. */
  long version() {
    return version;
  }

  /** What decides about the privileges of the session in a catalog. Nothing is planned with it. */
  PlanningContext privileges(String schema, Catalog catalog) {
    return context(GeneratedKeys.NONE, catalog, schema, () -> 0, false);
  }

  /** Plans in the name of another user. A cached plan fits only the user that it was made for. */
  void actAs(String name) {
    user = name;
    version++;
  }

  private PlanningContext context(
      GeneratedKeys generatedKeys,
      Catalog catalog,
      String schema,
      LongSupplier newObjectId,
      boolean internal) {
    return context(generatedKeys, catalog, schema, newObjectId, internal, Corrections.NONE);
  }

  private PlanningContext context(
      GeneratedKeys generatedKeys,
      Catalog catalog,
      String schema,
      LongSupplier newObjectId,
      boolean internal,
      Corrections learned) {
    return new PlanningContext(
        catalog,
        schema,
        laterSchemas,
        temporarySchema,
        rightsOf(user, catalog),
        optimizer.perturbation().isActive()
            ? new PerturbedStatistics(services.statistics(), catalog, optimizer.perturbation())
            : learned.over(services.statistics()),
        newObjectId,
        internal,
        optimizer,
        exactSearch,
        externalAccess,
        rowSecurity,
        generatedKeys,
        null,
        Resolution.NONE,
        token,
        styledDates,
        session);
  }

  private long newObjectId() {
    try (Transaction transaction = services.engine().begin(IsolationLevel.SNAPSHOT, false)) {
      return transaction.newObjectId();
    }
  }

  private PreparedPlan.Body body(PlannedStatement planned) {
    PlanRunner runner = services.runner().under(optimizer);
    return switch (planned) {
      case PlannedStatement.Query query ->
          new PreparedPlan.QueryBody(runner.compile(query.plan()), TracedPlan.of(query, runner));
      case PlannedStatement.Modification modification ->
          new PreparedPlan.ModificationBody(runner.compile(modification));
      case PlannedStatement.Explain explain -> new PreparedPlan.ExplainBody(explain);
      case Command command ->
          new PreparedPlan.CommandBody(command, services.commands().placement(command));
    };
  }

  private List<ResultColumn> columns(PlannedStatement planned) {
    return switch (planned) {
      case PlannedStatement.Query query -> query.columns();
      case PlannedStatement.Modification modification -> modification.columns();
      case PlannedStatement.Explain explain -> services.commands().columns(explain);
      case Command command -> services.commands().columns(command);
    };
  }

  /** Sets which rules run, and whether they are checked. */
  void setOptimizer(OptimizerSettings wanted) {
    if (!optimizer.equals(wanted)) {
      optimizer = wanted;
      clear();
    }
  }

  /** Sets which vector searches are exact. */
  void setExactSearch(ExactSearch wanted) {
    if (exactSearch != wanted) {
      exactSearch = wanted;
      clear();
    }
  }

  /** Sets whether the setting datestyle has another format than ISO. */
  void setStyledDates(boolean on) {
    if (styledDates != on) {
      styledDates = on;
      clear();
    }
  }

  /** Sets whether policies filter rows, or fail the statements that they would filter. */
  void setRowSecurity(boolean on) {
    if (rowSecurity != on) {
      rowSecurity = on;
      clear();
    }
  }

  /** Sets the schemas that come after the current one in the search path. */
  void setLaterSchemas(List<String> schemas) {
    if (!laterSchemas.equals(schemas)) {
      laterSchemas = schemas;
      clear();
    }
  }

  /** Statements reach nothing outside of the database from now on; forgets all plans. */
  void endExternalAccess() {
    externalAccess = false;
    clear();
  }

  private void forgetOutdatedPlans() {
    if (!epoch.lasts()) {
      clear();
    }
  }

  /** Forgets all plans. */
  void clear() {
    version++;
    epoch.end();
    epoch = new PreparedPlan.Epoch(services);
    plans.clear();
    templates.clear();
  }
}
