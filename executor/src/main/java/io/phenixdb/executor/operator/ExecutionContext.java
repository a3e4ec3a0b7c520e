package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.executor.expression.DictionaryMemo;
import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.VectorIndexProbe;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.operator.parallel.CpuClock;
import io.phenixdb.executor.operator.spill.SpillFile;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.shard.ShardNumbers;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One execution of one statement: its transaction, parameters, clock, limits and what is computed
 * once a statement. Confined to one thread, the statement's or, when it is a {@link #fork}, that of
 * a helper; cheap to make.
 */
public final class ExecutionContext implements EvaluationContext {
  /** Under a seed, the first buffers may spill as soon as they hold this much. */
  private static final long FORCED_SPILL_BYTES = 64;

  private static final int MAX_FORCED_SPILLS = 12;

  private final Transaction transaction;
  private @Nullable Object[] parameters;
  private final Instant statementStart;
  private final SessionView session;
  private final SystemTables systemTables;
  private final Cancellation cancellation;
  private final StatementProgress progress;
  private final StatementResources resources;
  private final @Nullable QueryProfile profile;

  /** Shared with forks, which read it while a broadcast join adds its input. */
  private final Map<String, MaterializedRows> workingTables;

  private final boolean forked;
  private boolean alone;
  private boolean belowOffset;
  private int buffers;
  private @Nullable ScanStatistics reads;

  /** Shared with forks, but not with contexts that have other parameters. */
  private @Nullable Map<Evaluator, DictionaryMemo> memos;

  private Routines routines = Routines.NONE;
  private RowGoal rowGoal = RowGoal.ALL;
  private @Nullable Triggers triggers;
  private @Nullable OnceValues once;
  private @Nullable CatalogCalls catalogCalls;
  private @Nullable Map<List<Long>, LearnedEdges> learnedEdges;

  /**
   * A run of a statement.
   *
   * @param parameters values in the layout of their types: Long, Double, byte[], float[], Object[],
   *     null; not copied
   * @param progress told by operators that work long before their first row
   * @param resources memory and temporary files; the caller closes them after the result
   * @param profile the counters of the operators, or null without profiling
   */
  public ExecutionContext(
      Transaction transaction,
      @Nullable Object[] parameters,
      Instant statementStart,
      SessionView session,
      SystemTables systemTables,
      Cancellation cancellation,
      StatementProgress progress,
      StatementResources resources,
      @Nullable QueryProfile profile) {
    this(
        transaction,
        parameters,
        statementStart,
        session,
        systemTables,
        cancellation,
        progress,
        resources,
        profile,
        new ConcurrentHashMap<>(),
        null);
  }

  private ExecutionContext(
      Transaction transaction,
      @Nullable Object[] parameters,
      Instant statementStart,
      SessionView session,
      SystemTables systemTables,
      Cancellation cancellation,
      StatementProgress progress,
      StatementResources resources,
      @Nullable QueryProfile profile,
      Map<String, MaterializedRows> workingTables,
      @Nullable OnceValues once) {
    this.workingTables = workingTables;
    this.forked = once != null;
    this.once = once;
    this.transaction = transaction;
    this.parameters = parameters;
    this.statementStart = statementStart;
    this.session = session;
    this.systemTables = systemTables;
    this.cancellation = cancellation;
    this.progress = progress;
    this.resources = resources;
    this.profile = profile;
  }

  /**
   * The context of a helping thread, which sees the same transaction and parameters and computes
   * what is computed once together with this one. It asks for no help itself.
   */
  public ExecutionContext fork() {
    ExecutionContext fork =
        new ExecutionContext(
            transaction,
            parameters,
            statementStart,
            session,
            systemTables,
            cancellation,
            progress,
            resources,
            profile == null ? null : new QueryProfile(),
            workingTables,
            onceValues());
    fork.memos = memos();
    fork.rowGoal = rowGoal;
    fork.belowOffset = belowOffset;
    return fork;
  }

  /** A context with other parameters, for a statement that this one sets off. */
  public ExecutionContext with(@Nullable Object[] values) {
    return with(values, session);
  }

  /** Replaces the parameters between two evaluations, and drops what was computed from them. */
  public void setParameters(@Nullable Object[] values) {
    parameters = values;
    once = null;
    memos = null;
  }

  /** A context that sees the session as it is now. */
  @SuppressWarnings("ReferenceEquality")
  public ExecutionContext in(SessionView now) {
    return now == session ? this : with(parameters, now);
  }

  /** A context with other parameters for one run of the right side of a lateral join. */
  public ExecutionContext withOuterRow(@Nullable Object[] values) {
    ExecutionContext inner = with(values);
    inner.workingTables.putAll(workingTables);
    return inner;
  }

  /** A context for a part of this run, whose new working tables nothing outside of it sees. */
  public ExecutionContext nested(RowGoal goal) {
    ExecutionContext inner = withOuterRow(parameters);
    inner.once = onceValues();
    inner.alone |= forked;
    inner.rowGoal = goal;
    return inner;
  }

  /** Called by an operator that skips rows, before it opens its input. */
  public void noteOffset() {
    belowOffset = true;
  }

  /** Whether the statement skips rows, and so reads a later page of its searches. */
  public boolean isBelowOffset() {
    return belowOffset;
  }

  /** What the enclosing top-N wants. */
  public RowGoal rowGoal() {
    return rowGoal;
  }

  /** A context in which CURRENT_USER is another user. */
  public ExecutionContext asUser(String user) {
    return with(parameters, session.withUser(user));
  }

  private ExecutionContext with(@Nullable Object[] values, SessionView session) {
    ExecutionContext other =
        new ExecutionContext(
            transaction,
            values,
            statementStart,
            session,
            systemTables,
            cancellation,
            progress,
            resources,
            profile);
    other.routines = routines;
    other.alone = alone;
    other.belowOffset = belowOffset;
    other.reads = reads();
    other.triggers = triggers;
    return other;
  }

  /** Says who runs interpreted functions and triggers. */
  public void setRoutines(Routines runner) {
    routines = runner;
  }

  /** The runner of interpreted functions and triggers. */
  public Routines routines() {
    return routines;
  }

  @Override
  public int triggerDepth() {
    return routines.triggerDepth();
  }

  /** Lets no other thread help: a plan that calls an interpreted function uses the session. */
  public void keepToThread() {
    alone = true;
  }

  /** A context whose modifications use triggers that the caller finishes, not their own. */
  public ExecutionContext withTriggers(Triggers shared) {
    ExecutionContext other = with(parameters);
    other.triggers = shared;
    return other;
  }

  /** The triggers of {@link #withTriggers}, or null. */
  public @Nullable Triggers sharedTriggers() {
    return triggers;
  }

  /** Takes over what a fork has counted; its thread has ended its work. */
  public void joined(ExecutionContext fork) {
    if (fork.reads != null) {
      reads().add(fork.reads);
      fork.reads.clear();
    }
    if (profile != null && fork.profile != null) {
      profile.add(fork.profile);
    }
  }

  @Override
  public DictionaryMemo memo(Evaluator evaluator) {
    return memos().computeIfAbsent(evaluator, key -> new DictionaryMemo());
  }

  private Map<Evaluator, DictionaryMemo> memos() {
    memos = memos == null ? new ConcurrentHashMap<>() : memos;
    return memos;
  }

  /** How many threads may work for this statement; 1 when it must keep to its own. */
  public int parallelism() {
    return forked || alone || transaction.isolation() == IsolationLevel.SERIALIZABLE
        ? 1
        : resources.parallelism();
  }

  /** Runs a task for each number below a count on several threads, and waits for all. */
  public void inParallel(int count, IntConsumer task) {
    Thread caller = Thread.currentThread();
    CpuClock clock = resources.workers().cpuClock();
    IntConsumer measured =
        part -> {
          long start = Thread.currentThread().equals(caller) ? -1 : clock.nanos();
          task.accept(part);
          if (start >= 0) {
            progress.helped(clock.nanos() - start);
          }
        };
    resources.workers().run(count, parallelism(), measured, cancellation()::noticeInterrupt);
  }

  /** The transaction that the statement reads and writes under. */
  public Transaction transaction() {
    return transaction;
  }

  /** What the statement sees of its session. */
  public SessionView session() {
    return session;
  }

  /** The statement's memory, temporary files and threads. */
  public StatementResources resources() {
    return resources;
  }

  /** Source of information_schema and sys. */
  public SystemTables systemTables() {
    return systemTables;
  }

  /** Whether and when the statement must stop. */
  @Override
  public Cancellation cancellation() {
    return cancellation;
  }

  /** Where the statement tells how far it is. */
  public StatementProgress progress() {
    return progress;
  }

  /** The statement's memory budget. */
  public StatementMemory memory() {
    return resources.memory();
  }

  /** What one operator may hold before it writes to temporary files. */
  public long workMemoryBytes() {
    return resources.workMemoryBytes();
  }

  /** An empty buffer of an operator that can write to temporary files. */
  public Buffer workBuffer() {
    return new Buffer(
        resources.memory(), forcesSpill() ? FORCED_SPILL_BYTES : resources.workMemoryBytes());
  }

  private boolean forcesSpill() {
    return perturbation().oneIn(4, "spill")
        && buffers < MAX_FORCED_SPILLS
        && perturbation().pick("buffer " + buffers++, 3) != 0;
  }

  /** What the seed of verification mode changes. */
  public Perturbation perturbation() {
    return resources.perturbation();
  }

  /** How large the pieces are that operators write to temporary files and read back. */
  public int spillPieceBytes() {
    long bytes = Math.min(resources.workMemoryBytes(), resources.memory().guaranteedBytes());
    return (int) Math.clamp(bytes / 16, 16 * 1024, 1024 * 1024);
  }

  /**
   * A new temporary file.
   *
   * @param operator in whose profile its bytes count
   * @param types of its columns
   */
  public SpillFile newSpillFile(Object operator, List<DataType> types) {
    OperatorProfile counts = profile == null ? null : profile.bound(operator);
    return resources
        .files()
        .create(
            types,
            spillPieceBytes(),
            bytes -> {
              if (counts != null) {
                counts.addSpilled(bytes);
              }
            });
  }

  /** Where operators count, or null. */
  public @Nullable QueryProfile profile() {
    return profile;
  }

  /** The counts of an operator, or null without profiling. */
  public @Nullable OperatorProfile profile(PhysicalPlan plan) {
    return profile == null ? null : profile.of(plan);
  }

  /** Where an operator's scans and fetches count. */
  public ScanStatistics statistics(PhysicalPlan plan) {
    ScanStatistics counts = profile == null ? reads() : profile.of(plan).scan();
    return counts.checking(cancellation::check);
  }

  /** Sets where operators count their reads when there is no profile. */
  public void countReadsIn(ScanStatistics counts) {
    reads = counts;
  }

  /** The rows that the statement has read so far, apart from those counted in a profile. */
  public long rowsRead() {
    return reads().rows(Tier.HOT) + reads().rows(Tier.WARM) + reads().rows(Tier.COLD);
  }

  private ScanStatistics reads() {
    ScanStatistics counts = reads == null ? new ScanStatistics() : reads;
    reads = counts;
    return counts;
  }

  /** All parameters, in layout form. */
  public @Nullable Object[] parameters() {
    return parameters;
  }

  @Override
  public @Nullable Object parameter(int index) {
    return index >= 0 && index < parameters.length ? parameters[index] : specialParameter(index);
  }

  private @Nullable Object specialParameter(int index) {
    if (index >= 0) {
      throw new DatabaseException(
          SqlState.UNDEFINED_PARAMETER,
          "parameter " + (index + 1) + " has no value; " + parameters.length + " were given");
    }
    return index == Expression.Parameter.ROW_GOAL
        ? (Object) rowGoal.rows()
        : parameters[parameters.length + index];
  }

  @Override
  public Instant statementStart() {
    return statementStart;
  }

  @Override
  public Instant now() {
    Instant begun = sessions().transactionStart();
    return begun != null ? begun : statementStart;
  }

  @Override
  public DatetimeInput datetimeInput() {
    boolean standardSign = SettingDefinition.hasStandardSign(this::setting);
    return new DatetimeInput(session.zone(), session.dateOrder(), this::now, standardSign);
  }

  @Override
  public TextOutput textOutput() {
    return new TextOutput(
        zone(),
        DateStyle.DEFAULT.with(setting(SettingDefinition.DATE_STYLE)),
        IntervalStyle.of(setting(SettingDefinition.INTERVAL_STYLE)),
        setting(SettingDefinition.BYTEA_OUTPUT).equals(SettingDefinition.ESCAPE));
  }

  @Override
  public ZoneId zone() {
    return session.zone();
  }

  @Override
  public String user() {
    return session.user();
  }

  @Override
  public String roleName(String user) {
    return user.equals(AccessControl.NO_USER) ? transaction().catalog().access().founder() : user;
  }

  @Override
  public String sessionUser() {
    return session.sessionUser();
  }

  @Override
  public String schema() {
    return session.schema();
  }

  @Override
  public String schemaName(String name) {
    String other = PlanningContext.POSTGRES_DEFAULT_SCHEMA;
    // A schema that bears the other name itself keeps it.
    return name.equals(Catalog.DEFAULT_SCHEMA)
            && setting(SettingDefinition.CATALOG_NAMES).equals(SettingDefinition.POSTGRESQL_NAMES)
            && !transaction.catalog().schemas().contains(other)
        ? other
        : name;
  }

  @Override
  public CatalogCalls catalogCalls() {
    CatalogCalls calls = catalogCalls;
    if (calls == null) {
      calls = systemTables.catalogCalls(this);
      catalogCalls = calls;
    }
    return calls;
  }

  @Override
  public String catalogName() {
    return session.catalogName();
  }

  @Override
  public String version() {
    return "PostgreSQL " + setting("server_version") + " (" + session.version() + ")";
  }

  @Override
  public @Nullable String settingOrNull(String name) {
    return session.settings().apply(name);
  }

  @Override
  public String exportSnapshot() {
    return sessions().exportSnapshot(transaction());
  }

  @Override
  public SessionControl sessions() {
    return session.sessions();
  }

  @Override
  public long nextSequenceValues(long sequenceId, int count) {
    requireWritableSequence(sequenceId, "nextval");
    long first = transaction.nextSequenceValues(sequenceId, count);
    long increment = count == 1 ? 0 : sequenceIncrement(sequenceId);
    session.sequences().taken(sequenceId, first + (count - 1) * increment);
    return first;
  }

  /** Raises 25006 in a read-only transaction, unless the sequence is temporary. */
  private void requireWritableSequence(long sequenceId, String function) {
    sessions().refuseReadOnlyToken("change a sequence");
    if (sessions().isReadOnlyTransaction()
        && transaction.catalog().sequence(sequenceId) instanceof SequenceDefinition sequence
        && !sequence.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "cannot execute " + function + "() in a read-only transaction");
    }
  }

  @Override
  public void setSequenceValue(long sequenceId, long value, boolean taken) {
    requireWritableSequence(sequenceId, "setval");
    transaction.setSequence(sequenceId, value, taken);
    if (taken) {
      session.sequences().taken(sequenceId, value);
    }
  }

  @Override
  public SequencePlace sequencePlace(long sequenceId) {
    return transaction.sequencePlace(sequenceId);
  }

  @Override
  public long currentSequenceValue(long sequenceId) {
    return session.sequences().current(sequenceId);
  }

  @Override
  public long lastSequenceValue() {
    return session.sequences().last(transaction.catalog());
  }

  @Override
  public @Nullable SequenceDefinition sequence(long sequenceId) {
    return transaction.catalog().sequence(sequenceId);
  }

  @Override
  public long sequenceIncrement(long sequenceId) {
    SequenceDefinition sequence = sequence(sequenceId);
    if (sequence == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "there is no sequence with the id " + sequenceId);
    }
    return sequence.increment();
  }

  @Override
  public VectorIndexProbe vectorIndex(String name) {
    return NamedVectorIndex.of(name, session.schema(), transaction);
  }

  @Override
  public ShardNumbers shardNumbers(long tableId) {
    return new ShardNumbers(transaction.catalog(), tableId);
  }

  @Override
  public QueryText.@Nullable Tenants tenants(long indexId, List<ColumnVector> arrays) {
    return arrays.isEmpty()
        ? null
        : TextQueries.of(this).tenants(indexId, arrays, transaction.catalog());
  }

  @Override
  public TextReader.Prepared textQuery(long indexId, QueryText text) {
    return TextQueries.of(this).prepared(indexId, text, transaction);
  }

  @Override
  public LearnedEdges learnedEdges(long graphId, int edgeTable) {
    if (learnedEdges == null) {
      learnedEdges = new HashMap<>();
    }
    return learnedEdges.computeIfAbsent(
        List.of(graphId, (long) edgeTable),
        key ->
            transaction.catalog().graphs().values().stream()
                .filter(graph -> graph.id() == graphId)
                .findFirst()
                .map(transaction::read)
                .orElseThrow(() ->
                    new DatabaseException(
                        SqlState.UNDEFINED_OBJECT,
                        "there is no property graph with the id " + graphId))
                .learnedEdges(edgeTable, statementStart.toEpochMilli()));
  }

  @Override
  public void checkCancelled() {
    cancellation.check();
  }

  /** The rows that the last turn of a recursive query has added; null before its first. */
  public @Nullable MaterializedRows workingTable(String name) {
    return workingTables.get(name);
  }

  /** Replaces the working table of a recursive query. */
  public void setWorkingTable(String name, MaterializedRows rows) {
    workingTables.put(name, rows);
  }

  /**
   * A value that is computed once a statement, on first use.
   *
   * @param key compared by identity
   */
  @Override
  public <T> T once(Object key, Supplier<T> compute) {
    return onceValues().get(key, compute);
  }

  /**
   * A value that is computed on first use, and again when a working table has been replaced.
   *
   * @param tables the names of the working tables that the computation reads
   */
  public <T> T once(Object key, List<String> tables, Supplier<T> compute) {
    if (tables.isEmpty()) {
      return once(key, compute);
    }
    Supplier<List<?>> current =
        () -> tables.stream().map(name -> Optional.ofNullable(workingTable(name))).toList();
    return onceValues().get(key, current, compute);
  }

  private OnceValues onceValues() {
    OnceValues values = once;
    if (values == null) {
      values = new OnceValues();
      once = values; // made by the statement's thread, before there is a fork
    }
    return values;
  }
}
