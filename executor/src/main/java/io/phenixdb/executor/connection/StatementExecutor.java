package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.PreparedPlan.CommandBody;
import io.phenixdb.executor.connection.PreparedPlan.ExplainBody;
import io.phenixdb.executor.connection.PreparedPlan.ModificationBody;
import io.phenixdb.executor.connection.PreparedPlan.QueryBody;
import io.phenixdb.executor.connection.learning.TracedPlan;
import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.executor.session.Caller;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CommandRunner;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one session. Confined to the session. */
final class StatementExecutor {
  /** The maximum number of attempts of a statement in an open transaction. */
  private static final int MAX_RUNS = 1_000;

  private static final int MAX_QUERY_RUNS = 3;

  /** After this many lost races a statement pauses the moves of rows between shards. */
  private static final int RUNS_DURING_MOVES = 2;

  private final StatementHost session;
  private final SessionServices services;
  private final TransactionScope transactions;
  private final StatementPreparer preparer;

  /** How often the current statement has begun to write. */
  private int runs;

  StatementExecutor(
      StatementHost session,
      SessionServices services,
      TransactionScope transactions,
      StatementPreparer preparer) {
    this.session = session;
    this.services = services;
    this.transactions = transactions;
    this.preparer = preparer;
  }

  /** The plan itself, or a new one when the catalog has changed since it was made. */
  PreparedPlan current(PreparedPlan plan, boolean planAgain) {
    Transaction transaction = transactions.open();
    return renewed(plan, session.environment().catalog(), transaction, planAgain);
  }

  private PreparedPlan renewed(
      PreparedPlan plan, Catalog catalog, @Nullable Transaction transaction, boolean planAgain) {
    String schema = session.environment().schema();
    if (planAgain) {
      return preparer.withCasts(plan, plan.casts(), catalog, schema, transaction, null);
    }
    return plan.fits(catalog, session.environment().role(), schema)
        ? plan
        : preparer.renewed(plan, catalog, schema, transaction);
  }

  /** Runs a plan once. A modification that loses a race for a row is run again where it may be. */
  Result execute(PreparedPlan prepared, List<? extends @Nullable Object> values, Limits limits) {
    Cancellation cancellation =
        session.resources().limits().newCancellation(limits.timeoutMillis());
    return racing(
        prepared, cancellation, () -> executeOnce(prepared, values, limits, cancellation));
  }

  private <T> T racing(PreparedPlan plan, Cancellation cancellation, Supplier<T> statement) {
    boolean ownTransaction = transactions.eachCommits();
    runs = 0;
    try {
      if (!races(plan)) {
        return ownTransaction && onlyReads(plan)
            ? rereading(statement, cancellation)
            : statement.get();
      }
      return ownTransaction ? racingAlone(plan, cancellation, statement) : racingWithin(statement);
    } catch (DatabaseException failure) {
      transactions.failed(failure);
      throw failure;
    } finally {
      transactions.forgetKept();
    }
  }

  /** Whether it can run again after a lost race. COPY cannot: it has consumed its input. */
  private static boolean races(PreparedPlan plan) {
    return switch (plan.body()) {
      case ModificationBody _ -> true;
      case QueryBody _, ExplainBody _ -> plan.mayWrite();
      case CommandBody body ->
          body.command() instanceof Command.LockTables
              || (plan.writes() && !(body.command() instanceof Command.CopyFrom));
    };
  }

  private static boolean onlyReads(PreparedPlan plan) {
    return plan.body() instanceof QueryBody query && !query.effective();
  }

  private boolean isClustered() {
    return services.engine().shards().self() != null;
  }

  /**
   * A query of its own transaction loses that when its node reopens, or a shard's leader changes.
   */
  private <T> T rereading(Supplier<T> query, Cancellation cancellation) {
    for (int run = 1; ; run++) {
      try {
        return query.get();
      } catch (DatabaseException failure) {
        if (run == MAX_QUERY_RUNS || !lostRace(failure) || !isClustered()) {
          throw failure;
        }
        cancellation.check();
      }
    }
  }

  /** A step of the open transaction. */
  private <T> T racingWithin(Supplier<T> statement) {
    for (int run = 1; ; run++) {
      try {
        return statement.get();
      } catch (DatabaseException failure) {
        if (run == MAX_RUNS || !lostRace(failure) || !transactions.startAgain()) {
          throw failure;
        }
      }
    }
  }

  /** A transaction of its own. */
  private <T> T racingAlone(PreparedPlan plan, Cancellation cancellation, Supplier<T> statement) {
    try {
      return statement.get();
    } catch (DatabaseException failure) {
      Predicate<DatabaseException> lostRace = each -> lostRace(each) || isDeadlock(each);
      if (!lostRace.test(failure)) {
        throw failure;
      }
      // Between two runs it is there too, for sys.statements and for whoever cancels it.
      StatementActivity waiting =
          new StatementActivity(plan.sql(), services.clock().millis(), cancellation);
      session.gate().running().add(waiting);
      try {
        return services
            .contention()
            .again(statement, failure, lostRace, transactions::forgetKept, cancellation);
      } finally {
        session.gate().running().remove(waiting);
      }
    }
  }

  /** Its locks are gone with its transaction: those who waited for it have gone on. */
  private static boolean isDeadlock(DatabaseException failure) {
    return failure.state() == SqlState.DEADLOCK_DETECTED;
  }

  /** Whether another transaction was quicker. */
  private static boolean lostRace(DatabaseException failure) {
    return failure.state() == SqlState.SERIALIZATION_FAILURE;
  }

  private Result executeOnce(
      PreparedPlan prepared,
      List<? extends @Nullable Object> values,
      Limits limits,
      Cancellation cancellation) {
    // A turn must not be held across the network.
    boolean brief =
        prepared.body() instanceof ModificationBody modification
            && modification.brief()
            && prepared.arguments() == null
            && !services.engine().writesOnEveryNode();
    // Before the snapshot is taken: one that had waited would be old, and in conflict with more.
    try (WriterTurns.Turn turn = services.writerTurns().begin(brief)) {
      return execute(prepared, values, limits, cancellation, turn);
    }
  }

  private Result execute(
      PreparedPlan prepared,
      List<? extends @Nullable Object> values,
      Limits limits,
      Cancellation cancellation,
      WriterTurns.Turn turn) {
    RunningStatement statement = start(prepared, cancellation, turn);
    try {
      PreparedPlan plan = renewedWithin(prepared, statement);
      session.gate().leader().checkState(); // The snapshot may be without the temporary tables.
      @Nullable Object[] parameters = parameters(plan, values, statement);
      statement.track(values, 1);
      return switch (plan.body()) {
        case QueryBody query -> {
          QueryResult rows = open(plan, query, parameters, statement, limits);
          if (query.effective()) {
            yield rows.runAhead();
          }
          yield transactions.eachCommits() && isClustered() ? rows.readFirst() : rows;
        }
        case ModificationBody modification -> {
          CompiledModification change = modification.modification();
          QueryProfile profile =
              change.isWorthProfiling()
                  ? statement.profile(change.plan(), plan.corrections())
                  : null;
          ExecutionContext context = statement.context(parameters, profile);
          boolean isLast = isLastBeforeCommit(statement, modification);
          ModifyResult result =
              statement.cancellable(() -> isLast ? change.runLast(context) : change.run(context));
          statement.addRows(Math.max(0, result.updateCount()));
          statement.succeeded(turn);
          yield new StoredResult(
              result.updateCount(),
              plan.columns(),
              result.returning(),
              statement.warnings(),
              limits.maxRows());
        }
        case ExplainBody explain ->
            stored(
                plan,
                statement.cancellable(() ->
                    services
                        .commands()
                        .explain(explain.statement(), parameters, context(statement))),
                statement,
                limits);
        case CommandBody command ->
            stored(plan, run(command, parameters, statement), statement, limits);
      };
    } catch (RuntimeException | Error failure) {
      throw statement.failed(failure);
    }
  }

  private QueryResult open(
      PreparedPlan plan,
      QueryBody query,
      @Nullable Object[] parameters,
      RunningStatement statement,
      Limits limits) {
    TracedPlan traced =
        query.traced() != null && session.environment().teachesGraphs() ? query.traced() : null;
    CompiledPlan compiled = traced == null ? query.plan() : traced.plan();
    ExecutionContext context =
        statement.context(parameters, statement.profile(compiled.plan(), plan.corrections()));
    return new QueryResult(statement, compiled, context, plan.columns(), limits.maxRows())
        .noting(traced == null ? null : session.environment().trace(traced, context));
  }

  /** A command outside of a transaction has no rollback, so it chooses where it stops. */
  private Outcome run(CommandBody body, @Nullable Object[] parameters, RunningStatement statement) {
    Supplier<Outcome> command =
        () ->
            CancelPoint.during(
                statement.activity().cancellation()::check,
                () -> services.commands().run(body.command(), parameters, context(statement)));
    return body.placement() == CommandRunner.Placement.OUTSIDE
        ? command.get()
        : statement.cancellable(command);
  }

  /** Routines may defer triggers, and a session's state must be confirmed before a commit. */
  private boolean isLastBeforeCommit(RunningStatement statement, ModificationBody body) {
    return statement.unit().commits() && !body.routines() && !session.gate().leader().hasState();
  }

  /** See {@link EmbeddedSession#inspect}. */
  <T> T inspect(BiFunction<PlanningContext, ExecutionContext, T> inspection) {
    String schema = session.environment().schema();
    PreparedPlan query =
        preparer.prepare(
            "SELECT 1",
            GeneratedKeys.NONE,
            ParameterCasts.NONE,
            session.environment().catalog(),
            schema,
            transactions.open());
    Cancellation cancellation = session.resources().limits().newCancellation(0);
    try (WriterTurns.Turn turn = services.writerTurns().begin(false)) {
      RunningStatement statement = start(query, cancellation, turn);
      try {
        ExecutionContext context = statement.context(query.newParameters(), null);
        context.keepToThread();
        T result = inspection.apply(preparer.context(schema, context.transaction()), context);
        statement.succeeded();
        return result;
      } catch (RuntimeException | Error failure) {
        throw statement.failed(failure);
      }
    }
  }

  /** What a caller grants a statement: rows and time, 0 for no limit. */
  record Limits(long maxRows, long timeoutMillis) {}

  private CommandContext context(RunningStatement statement) {
    return session.commands().apply(statement);
  }

  private static Result stored(
      PreparedPlan plan, Outcome outcome, RunningStatement statement, Limits limits) {
    statement.addRows(Math.max(0, outcome.updateCount()));
    statement.succeeded();
    return new StoredResult(
        outcome.updateCount(),
        plan.columns(),
        outcome.rows(),
        statement.warnings().isEmpty()
            ? outcome.warnings()
            : Stream.concat(statement.warnings().stream(), outcome.warnings().stream()).toList(),
        limits.maxRows());
  }

  private RunningStatement start(
      PreparedPlan plan, Cancellation cancellation, WriterTurns.Turn turn) {
    session.gate().countStatement();
    services.registry().activity().touchForClient();
    Instant now = services.clock().instant();
    StatementActivity activity =
        new StatementActivity(plan.sql(), now.toEpochMilli(), cancellation);
    try {
      return new RunningStatement(
          session, services, activity, plan, now, unit(plan, cancellation, turn));
    } catch (RuntimeException | Error failure) {
      DatabaseException translated = Failures.translate(failure);
      services.metrics().failed(translated.state());
      throw translated;
    }
  }

  private StatementUnit unit(PreparedPlan plan, Cancellation cancellation, WriterTurns.Turn turn) {
    boolean outside =
        plan.body() instanceof CommandBody command
            && command.placement() == CommandRunner.Placement.OUTSIDE;
    if (outside) {
      return StatementUnit.none(transactions);
    }
    boolean writes =
        plan.writes()
            || (plan.mayWrite()
                && !transactions.readOnly()
                && (services.engine().mayWrite() || services.engine().writesOnEveryNode()));
    StatementUnit unit = transactions.begin(writes, plan.needsSnapshot());
    // Even a statement that does not write may wait for a sequence.
    if (!(plan.body() instanceof QueryBody query)
        || query.effective()
        || plan.arguments() != null) {
      unit.transaction()
          .setCaller(
              Caller.current(),
              session.resources().lockWaits().ofWriter(cancellation, turn),
              transactions.eachCommits());
      if (writes && (++runs > RUNS_DURING_MOVES || isCostlyToRepeat(plan))) {
        RemoteWait.run(cancellation::check, () -> lockAhead(plan, unit));
      }
    }
    return unit;
  }

  private static boolean isCostlyToRepeat(PreparedPlan plan) {
    return plan.body() instanceof CommandBody body
        && !(body.command() instanceof Command.RefreshContinuous)
        && !(body.command() instanceof Command.TeachEdges);
  }

  /** Locks the table of a COPY, and tells whether that has shown the snapshot to be out of date. */
  private static boolean lockTarget(PreparedPlan plan, Transaction transaction) {
    try {
      if (plan.planned() instanceof Command.CopyFrom copy) {
        transaction.lock(copy.table(), LockMode.ROW_EXCLUSIVE, false);
      }
      return false;
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.SERIALIZATION_FAILURE) {
        throw failure;
      }
      return true;
    }
  }

  /** Takes locks before the statement reads anything, so that it need not run again for them. */
  private void lockAhead(PreparedPlan plan, StatementUnit unit) {
    try {
      boolean moved =
          PlacementLocks.take(unit.transaction(), plan.planned(), runs > RUNS_DURING_MOVES);
      if (lockTarget(plan, unit.transaction()) || moved) {
        transactions.renewSnapshot(unit.transaction());
      }
    } catch (RuntimeException | Error failure) {
      unit.fail(false, false);
      throw failure;
    }
  }

  /** Another session may have committed DDL between the preparation and this transaction. */
  private PreparedPlan renewedWithin(PreparedPlan plan, RunningStatement statement) {
    Transaction transaction = statement.unit().transactionOrNull();
    return transaction == null ? plan : renewed(plan, transaction.catalog(), transaction, false);
  }

  private @Nullable Object[] parameters(
      PreparedPlan plan, List<? extends @Nullable Object> values, RunningStatement statement) {
    @Nullable Object[] bound = parameters(plan, values);
    return plan.arguments() instanceof ComputedArguments computed
        ? statement.cancellable(() -> computed.evaluate(statement.context(bound, null)))
        : bound;
  }

  private @Nullable Object[] parameters(
      PreparedPlan plan, List<? extends @Nullable Object> values) {
    int wanted = plan.parameters().size();
    if (values.size() != wanted) {
      throw new DatabaseException(
          SqlState.UNDEFINED_PARAMETER,
          "the statement has " + wanted + " parameters, " + values.size() + " were given");
    }
    List<DataType> types =
        plan.arguments() == null ? plan.planned().parameters() : plan.parameters();
    List<? extends @Nullable Object> given = wanted == 0 ? plan.literals() : values;
    @Nullable Object[] out = new @Nullable Object[types.size()];
    for (int i = 0; i < out.length; i++) {
      try {
        out[i] = session.environment().values().toLayout(given.get(i), types.get(i));
      } catch (DatabaseException failure) {
        throw ParameterBinder.failed(i, failure);
      }
    }
    return out;
  }

  /** Runs a plan once for each list of values, all in one transaction. */
  long[] executeBatch(
      PreparedPlan prepared,
      ParameterBinder binder,
      List<? extends List<? extends @Nullable Object>> valueLists) {
    if (!(prepared.body() instanceof ModificationBody) || prepared.arguments() != null) {
      return executeEach(prepared, binder, valueLists);
    }
    Cancellation cancellation = session.resources().limits().newCancellation(0);
    try {
      return racing(
          prepared,
          cancellation,
          () -> {
            try {
              return executeBatchOnce(prepared, binder, valueLists, cancellation);
            } catch (BatchFailure failure) {
              // Who runs all of it again need not know how far it came.
              boolean lost = failure.failure().state() == SqlState.SERIALIZATION_FAILURE;
              throw lost ? failure.failure() : failure;
            }
          });
    } catch (DatabaseException failure) {
      throw new BatchFailure(new long[0], failure);
    }
  }

  private long[] executeBatchOnce(
      PreparedPlan prepared,
      ParameterBinder binder,
      List<? extends List<? extends @Nullable Object>> valueLists,
      Cancellation cancellation) {
    // A batch takes no turn: nobody waits for it.
    WriterTurns.Turn turn = services.writerTurns().begin(false);
    RunningStatement statement = start(prepared, cancellation, turn);
    BatchRun run = null;
    try {
      PreparedPlan plan = renewedWithin(prepared, statement);
      run = newBatchRun(plan, binder, statement, valueLists);
      if (!valueLists.isEmpty()) {
        statement.track(valueLists.getFirst(), valueLists.size());
      }
      RemoteWait.run(cancellation::check, run::run);
      statement.addRows(Arrays.stream(run.counts()).sum());
      statement.succeeded();
      return run.counts();
    } catch (RuntimeException | Error failure) {
      // Within a transaction of the session's own the statements before the failed one stand.
      DatabaseException translated = statement.failedKeepingSteps(failure);
      throw new BatchFailure(run == null ? new long[0] : run.counts(), translated);
    }
  }

  /** See {@link io.phenixdb.executor.session.PreparedStatement#insertTogether}. */
  @Nullable Result insertTogether(
      PreparedPlan prepared,
      ParameterBinder binder,
      List<? extends List<? extends @Nullable Object>> valueLists,
      long timeoutMillis) {
    if (valueLists.size() < BatchRun.MIN_GROUP_SETS
        || !takesParameterRows(prepared, session.environment().catalog())) {
      return null;
    }
    Cancellation cancellation = session.resources().limits().newCancellation(timeoutMillis);
    return racing(
        prepared,
        cancellation,
        () -> {
          RunningStatement statement =
              start(prepared, cancellation, services.writerTurns().begin(false));
          try {
            return insertTogether(
                renewedWithin(prepared, statement), binder, valueLists, statement);
          } catch (RuntimeException | Error failure) {
            throw statement.failed(failure);
          }
        });
  }

  private @Nullable Result insertTogether(
      PreparedPlan plan,
      ParameterBinder binder,
      List<? extends List<? extends @Nullable Object>> valueLists,
      RunningStatement statement) {
    int count = valueLists.size();
    statement.track(valueLists.getFirst(), count);
    List<Batch> rows =
        takesParameterRows(plan, statement.unit().transaction().catalog())
            ? newBatchRun(plan, binder, statement, valueLists).runGroup(count)
            : null;
    if (rows == null) {
      statement.activity().cancellation().check();
      statement.untrack();
      statement.succeeded();
      return null;
    }
    statement.addRows(count);
    statement.succeeded();
    return new StoredResult(count, plan.columns(), rows, statement.warnings(), 0);
  }

  /** Functions may have effects that remain when a group is undone and run again. */
  private boolean takesParameterRows(PreparedPlan plan, Catalog catalog) {
    return plan.body() instanceof ModificationBody body
        && !body.routines()
        && plan.arguments() == null
        && plan.literals().isEmpty()
        && !isClustered()
        && body.modification().takesParameterRows(catalog);
  }

  private BatchRun newBatchRun(
      PreparedPlan plan,
      ParameterBinder binder,
      RunningStatement statement,
      List<? extends List<? extends @Nullable Object>> valueLists) {
    return new BatchRun(
        plan, binder, statement, session.environment().values(), this::parameters, valueLists);
  }

  private long[] executeEach(
      PreparedPlan plan,
      ParameterBinder binder,
      List<? extends List<? extends @Nullable Object>> valueLists) {
    if (!plan.columns().isEmpty()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a batch holds statements that return a count; run this one by itself: it returns rows");
    }
    long[] counts = new long[valueLists.size()];
    for (int i = 0; i < counts.length; i++) {
      try {
        ParameterBinder.Bound bound = binder.bind(current(plan, i > 0), valueLists.get(i));
        try (Result result = execute(bound.plan(), bound.values(), new Limits(0, 0))) {
          counts[i] = result.updateCount();
        }
      } catch (DatabaseException failure) {
        throw new BatchFailure(Arrays.copyOf(counts, i), failure);
      }
    }
    return counts;
  }
}
