package io.phenixdb.executor;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.phenixdb.executor.command.Commands;
import io.phenixdb.executor.command.ConsolidationRun;
import io.phenixdb.executor.command.MigrationRun;
import io.phenixdb.executor.command.ShardCommands;
import io.phenixdb.executor.command.TierPolicyRun;
import io.phenixdb.executor.command.TimedWork;
import io.phenixdb.executor.command.embedding.EmbeddingBacklog;
import io.phenixdb.executor.command.statistics.SampledStatistics;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.executor.compiler.PlanCompiler;
import io.phenixdb.executor.connection.ContentionQueue;
import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.LeaderNeed;
import io.phenixdb.executor.connection.RetentionRowRules;
import io.phenixdb.executor.connection.SessionServices;
import io.phenixdb.executor.connection.TemporaryTables;
import io.phenixdb.executor.connection.WriterTurns;
import io.phenixdb.executor.connection.forwarding.ForwardedSession;
import io.phenixdb.executor.connection.forwarding.ReportingFollowers;
import io.phenixdb.executor.connection.forwarding.WorkloadReporter;
import io.phenixdb.executor.connection.learning.NamedContexts;
import io.phenixdb.executor.file.copy.LocalFiles;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.function.registered.DatabaseFunctions;
import io.phenixdb.executor.monitor.Monitor;
import io.phenixdb.executor.monitor.cost.Accounting;
import io.phenixdb.executor.monitor.cost.PowerSampler;
import io.phenixdb.executor.monitor.metrics.EngineMeters;
import io.phenixdb.executor.monitor.metrics.SlotMeters;
import io.phenixdb.executor.monitor.metrics.StatementMetrics;
import io.phenixdb.executor.monitor.tuning.Advisor;
import io.phenixdb.executor.monitor.tuning.AutoTuner;
import io.phenixdb.executor.monitor.tuning.HypotheticalPlans;
import io.phenixdb.executor.monitor.tuning.TuningFile;
import io.phenixdb.executor.monitor.workload.PlanLearning;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MemoryBudget;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.foreign.ForeignServers;
import io.phenixdb.executor.operator.modify.ReferentialUpdates;
import io.phenixdb.executor.operator.parallel.WorkerPool;
import io.phenixdb.executor.operator.shard.FragmentDecoder;
import io.phenixdb.executor.operator.spill.TemporaryFolder;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.session.group.DatabaseGroup;
import io.phenixdb.executor.setting.DatabaseSettings;
import io.phenixdb.executor.setting.SessionDefaults;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.system.SystemTableProvider;
import io.phenixdb.executor.system.TuningRows;
import io.phenixdb.executor.system.directory.ViewColumns;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.PlannerPreload;
import io.phenixdb.planner.ReservedFunctionNames;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.delta.HotShare;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A database in this process: the composition root that wires storage, planner, executor and
 * sessions together. Thread-safe.
 */
public final class EmbeddedDatabase implements Database {
  /** How often a node looks whether all others are upgraded. */
  private static final Duration MIGRATION_PAUSE = Duration.ofSeconds(1);

  private final StorageEngine engine;
  private final String name;
  private final Shared shared;

  /** Null unless this is the main database. */
  private final @Nullable DatabaseGroup group;

  private final CompositeMeterRegistry meters;
  private final TemporaryFolder temporaryFolder;
  private final WorkerPool workers;
  private final TierMirrors mirrors;
  private final ForeignServers foreignServers;
  private final Scheduler aggregates;
  private final MigrationRun migrations;
  private final Monitor monitor;
  private final TuningFile tuningFile;
  private final WorkloadReporter reporter;
  private final EmbeddingBacklog embeddings;
  private final SessionServices services;
  private final DatabaseFunctions functions;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** What the databases of a server have from the main one. */
  private record Shared(
      Databases databases,
      SessionRegistry sessions,
      SystemSettings settings,
      MemoryBudget memory,
      WorkerPool workers,
      PowerSampler power) {}

  /**
   * Opens or creates a database. The caller closes it.
   *
   * @throws DatabaseException 58P01, 55000, 55006, 0A000, XX001 or 58030 when the directory cannot
   *     be opened; nothing was changed then
   */
  public static Database open(DatabaseOptions options) {
    StorageOptions storage =
        options.storage().with(options.storage().hotMemory().sharedBy(new HotShare()));
    return over(
        PlannerPreload.during(() -> DatabaseFiles.open(storage)),
        new DatabaseOptions(storage, options.memoryBytes()));
  }

  /** The database of an engine that was opened with the same options; it closes the engine. */
  public static Database over(StorageEngine engine, DatabaseOptions options) {
    return over(engine, options, null, null, null);
  }

  /** The main database, or with a name and what is shared another one. */
  private static Database over(
      StorageEngine engine,
      DatabaseOptions options,
      @Nullable String name,
      @Nullable Shared shared,
      @Nullable PlanCache plans) {
    try {
      LocalFiles files = new LocalFiles();
      StatementPlanner planner = new CalcitePlanner(files, new ConstantFolding(), plans);
      DatabaseFunctions functions =
          new DatabaseFunctions(
              planner.functions(),
              new ReservedFunctionNames(files)::contains,
              options.storage().shared() != null);
      functions.loadProviders();
      engine.migrateInMemoryBy(stored -> planner.migrations(stored, null));
      if (options.storage().shared() == null && !options.storage().readOnly()) {
        TemporaryTables.dropAll(engine, planner, engine.catalog());
      }
      return new EmbeddedDatabase(options, engine, planner, functions, name, shared);
    } catch (RuntimeException | Error failure) {
      engine.close();
      throw failure;
    }
  }

  private EmbeddedDatabase(
      DatabaseOptions options,
      StorageEngine engine,
      StatementPlanner planner,
      DatabaseFunctions functions,
      @Nullable String ownName,
      @Nullable Shared ofMain) {
    this.functions = functions;
    this.foreignServers = new ForeignServers(engine::catalog);
    PlanRunner runner = new PlanCompiler(foreignServers, planner.verification());
    this.engine = engine;
    this.name = ownName == null ? Database.super.name() : ownName;
    this.meters = new CompositeMeterRegistry();
    meters.add(new SimpleMeterRegistry());
    Runnable countFailure = () -> engine.upkeep().countFailure();
    SessionRegistry registry =
        ofMain != null
            ? ofMain.sessions().sibling(countFailure)
            : options.storage().shared() == null
                ? new SessionRegistry(countFailure)
                : SessionRegistry.ofNode(countFailure);
    registry.locks().connectTo(engine);
    if (options.storage().shared() != null) {
      registry.channels().connectTo(engine);
      registry.snapshots().connectTo(engine);
      engine.whenLeading(before -> {
        LeaderNeed.endSessionsOfEarlierTerms(registry);
        TemporaryTables.dropAll(engine, planner, before);
      });
    }
    registry.publish(name);
    ValueConversion values = new JavaValues(ZoneId.systemDefault());
    SampledStatistics statistics = new SampledStatistics(engine, foreignServers);
    this.temporaryFolder =
        new TemporaryFolder(
            options.storage().readOnly() ? null : engine.directory(), engine.encryption() != null);
    this.workers = ofMain == null ? WorkerPool.forAllCores() : ofMain.workers();
    this.mirrors = new TierMirrors(engine, options.storage().clock(), options.storage().readOnly());
    BackgroundRefresh refreshes = new BackgroundRefresh(engine, options.storage().clock());
    this.embeddings =
        new EmbeddingBacklog(
            engine, () -> connect(AccessControl.NO_USER), values, options.storage().clock());
    SessionDefaults defaults =
        new SessionDefaults(options.storage().durability(), !engine.settings().approximateJoins());
    SystemSettings settings =
        DatabaseSettings.of(engine.settings(), defaults, ofMain == null ? null : ofMain.settings());
    settings.add(ShardCommands.setting());
    StatementStatistics statements =
        new StatementStatistics(options.storage().clock(), StatementStatistics.CAPACITY);
    settings.add(
        SystemSetting.ofFlag(
            "track_statements",
            "Whether pg_stat_statements counts executions; off also discards what it has.",
            statements::isEnabled,
            statements::setEnabled));
    Supplier<Session> sessions = this::connectForMaintenance;
    HypotheticalPlans plans = new HypotheticalPlans(planner, statistics);
    ReportingFollowers followers = new ReportingFollowers(engine, statements);
    AutoTuner tuner =
        new AutoTuner(
            engine,
            statements,
            plans,
            sessions,
            () -> new GuardedChange(registry.gate(), followers.gates()),
            options.storage().clock());
    settings.add(tuner.setting());
    settings.add(tuner.retentionSetting());
    settings.add(tuner.thresholdsSetting());
    PlanLearning learning =
        new PlanLearning(
            statements,
            statistics,
            (statement, verdict) ->
                tuner.log().addPlan(options.storage().clock().millis(), statement, verdict));
    settings.add(learning.setting());
    settings.add(learning.exceptionSetting());
    this.tuningFile = new TuningFile(engine.settings(), tuner, options.storage().clock());
    this.reporter = new WorkloadReporter(engine, statements, registry.gate());
    Advisor advisor = new Advisor(engine, statements, plans, options.storage().clock());
    Accounting accounting = new Accounting(engine, statements, options.storage().clock());
    PowerSampler power =
        ofMain == null ? new PowerSampler(options.storage().clock()) : ofMain.power();
    this.monitor = new Monitor(accounting, options.storage(), settings, tuner.log(), power, meters);
    MemoryBudget memory =
        ofMain == null
            ? new MemoryBudget(options.memoryBytes(), MemoryPool.OF_PROCESS)
            : ofMain.memory();
    this.group =
        ofMain == null ? new DatabaseGroup(this, registry, options, this::openOther) : null;
    this.shared =
        ofMain == null
            ? new Shared(requireNonNull(group), registry, settings, memory, workers, power)
            : ofMain;
    SystemTableProvider systemTables =
        new SystemTableProvider(
            engine,
            registry,
            statements,
            statistics,
            new TuningRows(advisor, tuner.log(), learning, planner.verification().coverage()),
            monitor,
            meters,
            settings,
            mirrors,
            refreshes,
            embeddings::statuses,
            planner.functions(),
            viewColumns(planner),
            (query, execution) -> estimatedRows(planner, statistics, query, execution));
    this.services =
        new SessionServices(
            name,
            shared.databases(),
            "PhenixDB " + version(),
            engine,
            options.storage().durability(),
            planner,
            statistics,
            runner,
            new ReferentialUpdates(planner, runner),
            systemTables,
            new Commands(runner, statistics, mirrors, systemTables),
            values,
            registry,
            new StatementMetrics(meters),
            statements,
            learning,
            new NamedContexts(),
            WriterTurns.ofProcessors(),
            new ContentionQueue(),
            memory,
            temporaryFolder,
            workers,
            options.storage().clock(),
            settings,
            defaults);
    TierPolicyRun policies = new TierPolicyRun(engine, sessions);
    this.aggregates = new Scheduler(countFailure);
    engine.policiesAreAppliedBy(
        () -> closed.get() ? 0 : policies.run() + monitor.placement().apply());
    engine.decodeTasksBy(new FragmentDecoder(runner, memory, temporaryFolder, workers));
    engine.retentionAppliesRules(new RetentionRowRules(services));
    EngineMeters.bind(meters, engine, registry::size);
    EngineMeters.bindMemory(meters, memory);
    EngineMeters.bindSpills(meters, temporaryFolder);
    EngineMeters.bindAccesses(meters, engine);
    SlotMeters.bind(meters, engine, registry);
    EngineMeters.bindMirrors(meters, mirrors);
    EngineMeters.bindCluster(meters, engine);
    EngineMeters.bindPrepared(meters, shared.databases());
    engine.answerCalls(channel -> new ForwardedSession(this, channel, followers));
    this.migrations = new MigrationRun(engine, planner, sessions);
    settings.joinServer();
    if (group != null) {
      group.start();
    }
    if (options.storage().shared() == null) {
      migrations.run();
    } else if (migrations.isPending()) {
      aggregates.schedule(
          "migrations",
          MIGRATION_PAUSE,
          _ -> {
            migrations.run();
            return migrations.isPending() ? MIGRATION_PAUSE : null;
          });
    }
    monitor.start(ofMain == null, registry.activity());
    if (options.storage().background()) {
      mirrors.start();
      aggregates.poll(
          "tuning",
          AutoTuner.PAUSE,
          registry.activity(),
          hurried -> {
            reporter.run();
            tuningFile.saveIfDue();
            workers.cpuClock().start();
            return tuner.run(workers.cpuClock());
          });
      if (TextEmbedder.isInstalled()) {
        embeddings.start(registry.activity());
      }
    }
    if (options.storage().background() && !options.storage().readOnly()) {
      ConsolidationRun consolidation = new ConsolidationRun(engine, this::connect);
      aggregates.poll(
          "consolidation",
          ConsolidationRun.PAUSE,
          registry.activity(),
          _ -> {
            consolidation.run();
            return ConsolidationRun.PAUSE;
          });
      aggregates.poll(
          "aggregates",
          BackgroundRefresh.LOOK_WITHOUT_VIEWS,
          registry.activity(),
          hurried -> {
            if (refreshes.foundStale() || !engine.members().isEmpty()) {
              registry.activity().touch(); // Work also comes with time, and from other nodes.
            }
            return refreshes.run(sessions, closed::get);
          });
    }
  }

  private Database openOther(
      String otherName,
      StorageEngine otherEngine,
      DatabaseOptions options,
      @Nullable PlanCache plans) {
    return over(otherEngine, options, otherName, shared, plans);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean hasTimedWork() {
    return TimedWork.isIn(engine);
  }

  @Override
  public List<String> pendingMigrations() {
    return migrations.preview();
  }

  @Override
  public Databases databases() {
    return shared.databases();
  }

  private static String version() {
    String version = EmbeddedDatabase.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  private static double estimatedRows(
      StatementPlanner planner,
      TableStatistics statistics,
      String query,
      ExecutionContext execution) {
    PlanningContext context =
        new PlanningContext(
            execution.transaction().catalog(),
            Catalog.DEFAULT_SCHEMA,
            AccessControl.NO_USER,
            statistics,
            execution.transaction()::newObjectId,
            GeneratedKeys.NONE);
    try {
      return ((PlannedStatement.Query) planner.plan(query, context)).plan().notes().estimatedRows();
    } catch (DatabaseException e) {
      return 0; // A function that it calls is not registered.
    }
  }

  private static ViewColumns viewColumns(StatementPlanner planner) {
    return (view, catalog, execution) -> columns(planner, view, catalog, execution);
  }

  private static List<ResultColumn> columns(
      StatementPlanner planner, ViewDefinition view, Catalog catalog, ExecutionContext execution) {
    PlanningContext context =
        new PlanningContext(
            catalog,
            view.name().schema(),
            AccessControl.NO_USER, // whoever asks: the columns are the same for all
            tableId -> 1,
            execution.transaction()::newObjectId,
            GeneratedKeys.NONE);
    try {
      TableDefinition table = catalog.partitioned(view.id());
      // The partitions of a table have its columns, so they share one plan.
      PlannedStatement planned =
          table == null
              ? planner.plan(view.sql(), context.bound(view.id(), view.sql()))
              : planner.plan("SELECT * FROM " + ObjectText.name(table.name()), context);
      List<ResultColumn> columns =
          planned instanceof PlannedStatement.Query query
              ? named(query.columns(), view.columnNames())
              : List.of();

      List<String> order =
          table == null
              ? List.of()
              : table.visibleColumns(view.id()).stream().map(ColumnDefinition::name).toList();
      return columns.stream()
          .map(ResultColumn::asDeclared)
          .sorted(Comparator.comparingInt(column -> order.indexOf(column.label())))
          .toList();
    } catch (DatabaseException e) {
      // A view keeps its row type if the owner of a view below it lacks a privilege. One whose
      // tables were dropped has no columns that could be listed.
      return e.state() == SqlState.INSUFFICIENT_PRIVILEGE
              && planner.declaredType(ObjectText.name(view.name()) + "%ROWTYPE", context)
                  instanceof DeclaredType.Row row
          ? row.columns()
          : List.of();
    }
  }

  /** Columns that keep where they come from under other names; none given leaves them. */
  private static List<ResultColumn> named(List<ResultColumn> columns, List<String> names) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> i < names.size() ? columns.get(i).labeled(names.get(i)) : columns.get(i))
        .toList();
  }

  @Override
  public InstantSource clock() {
    return services.clock();
  }

  @Override
  public Session connect(String user) {
    return connect(Identity.of(user));
  }

  @Override
  public Session connect(Identity identity) {
    if (closed.get()) {
      throw new DatabaseException(
          SqlState.CONNECTION_DOES_NOT_EXIST, "database \"" + name + "\" is closed");
    }
    return new EmbeddedSession(services, identity, () -> {});
  }

  @Override
  public StorageEngine engine() {
    return engine;
  }

  /**
   * Where everything is counted: a composite, so that an exporter's registry can be added to it.
   */
  @Override
  public MeterRegistry metrics() {
    return meters;
  }

  @Override
  public SystemSettings settings() {
    return services.settings();
  }

  @Override
  public FunctionRegistry functions() {
    return functions;
  }

  @Override
  public ValueConversion values() {
    return services.values();
  }

  @Override
  public boolean cancel(long sessionId) {
    return services.registry().cancel(sessionId);
  }

  @Override
  public int sessionCount() {
    SessionRegistry own = services.registry();
    return Stream.concat(Stream.of(own), own.ofDatabases().values().stream())
        .distinct()
        .mapToInt(SessionRegistry::size)
        .sum();
  }

  @Override
  public void onNotedStatement(Consumer<PastStatement> listener) {
    services.registry().history().tell(listener);
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    if (group != null) {
      group.close();
    }
    services.settings().leaveServer();
    embeddings.close();
    services.registry().sessions().forEach(SessionRegistry.SessionInfo::close);
    aggregates.close();
    reporter.close();
    tuningFile.close();
    monitor.close();
    services.writerTurns().close();
    mirrors.close();
    functions.close();
    foreignServers.close();
    if (group != null) {
      workers.close();
    }
    temporaryFolder.close();
    engine.close();
    meters.close();
  }

  /** A session for background work, whose statements of several steps need one snapshot. */
  private Session connectForMaintenance() {
    Session session = connect(AccessControl.NO_USER);
    session.setIsolation(IsolationLevel.SNAPSHOT);
    return session;
  }
}
