package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.SettingCommands;
import io.phenixdb.executor.command.routine.RoutineHost;
import io.phenixdb.executor.command.routine.TriggerCall;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CommandRunner;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.transaction.Cursors;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The session as the routines of one statement see it. Confined to the session. */
record SessionRoutineHost(
    EmbeddedSession session,
    SessionServices services,
    TransactionScope transactions,
    StatementPreparer preparer,
    RunningStatement statement)
    implements RoutineHost {

  @Override
  public Transaction transaction() {
    return statement.unit().transaction();
  }

  @Override
  public DatabaseException reported(DatabaseException error) {
    return session.environment().reported(error, session.role(), false);
  }

  @Override
  public PlanningContext planning() {
    return preparer.context(session.schema(), transaction());
  }

  @Override
  public long planningVersion() {
    return preparer.version();
  }

  @Override
  public SessionView view() {
    return session.environment().view();
  }

  @Override
  public @Nullable Object @Nullable [] literals(LiteralTemplate template, List<DataType> types) {
    return TemplatePlans.inLayouts(template, types, session.environment().values());
  }

  @Override
  public ExecutionContext execution(@Nullable Object[] parameters) {
    return statement.context(parameters, null, view());
  }

  @Override
  public Outcome run(PlannedStatement planned, @Nullable Object[] parameters) {
    CommandContext context =
        new SessionCommandContext(session, services, transactions, preparer, statement);
    transaction().setRowRules(rowRules());
    if (planned instanceof PlannedStatement.Explain explain) {
      return services.commands().explain(explain, parameters, context);
    }
    // In a routine, LOCK TABLE needs no transaction block.
    Command command =
        planned instanceof Command.LockTables lock && !session.inTransaction()
            ? new Command.LockTables(lock.tables(), lock.mode(), lock.atOnce(), false)
            : (Command) planned;
    if (command instanceof Command.SetLocal set && !session.inTransaction()) {
      // The statement's own transaction is the one that the setting lasts for.
      return SettingCommands.change(set.change(), true, context);
    }
    boolean ofSession =
        command instanceof Command.SetOption
            || command instanceof Command.SetLocal
            || command instanceof Command.SetSchema
            || command instanceof Command.SetRole
            || command instanceof Command.ShowOption
            || command instanceof Command.Analyze
            || command instanceof Command.PrepareNamed
            || command instanceof Command.DeallocateNamed;
    if (!ofSession && services.commands().placement(command) == CommandRunner.Placement.OUTSIDE) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION, StatementTag.of(command) + " cannot run in a routine");
    }
    return services.commands().run(command, parameters, context);
  }

  @Override
  public List<PlannedStatement.ResultColumn> columns(PlannedStatement planned) {
    return services.commands().columns(planned);
  }

  @Override
  public RowRules rowRules() {
    return services.referentialUpdates().within(execution(new @Nullable Object[0]));
  }

  @Override
  public boolean isReplica() {
    return session.option(SettingDefinition.REPLICATION_ROLE).equals(SettingDefinition.REPLICA);
  }

  @Override
  public void notice(Notice notice) {
    session.send(notice, statement);
  }

  @Override
  public Runnable savepoint() {
    Runnable undo = mark();
    int locks = transaction().markLocks();
    return () -> {
      undo.run();
      transaction().releaseLocks(locks);
    };
  }

  @Override
  public Runnable beforeAttempt() {
    Runnable undo = mark();
    return () -> transactions.kept().during(undo);
  }

  private Runnable mark() {
    Transaction transaction = transaction();
    int position = transaction.position();
    transactions.markInStatement(position);
    int effects = transactions.effects();
    return () -> {
      transaction.rollbackTo(position);
      transactions.undoEffects(effects);
    };
  }

  @Override
  public <T> T as(@Nullable String user, Map<String, String> settings, Supplier<T> work) {
    if (user == null && settings.isEmpty()) {
      return work.get();
    }
    Deque<Runnable> restorers = new ArrayDeque<>();
    try {
      if (user != null) {
        restorers.push(session.environment().roles().actAs(user));
      }
      settings.forEach(
          (name, value) -> restorers.push(session.environment().changes().forRoutine(name, value)));
      return work.get();
    } finally {
      restorers.forEach(Runnable::run);
    }
  }

  @Override
  public void endTransaction(boolean commit) {
    if (!transactions.eachCommits()) {
      throw new DatabaseException(
          SqlState.INVALID_TRANSACTION_TERMINATION,
          "invalid transaction termination: the routine runs inside a transaction block");
    }
    statement.chain(commit, transactions::beginChained);
  }

  @Override
  public void defer(TriggerCall call, int written) {
    session.resources().deferredTriggers().add(call, session.role(), written);
  }

  @Override
  public NamedStatement namedStatement(String name) {
    return preparer.namedStatements().find(name);
  }

  @Override
  public Cursors cursors() {
    return session.transaction().cursors();
  }

  @Override
  public void openCursor(
      String name, List<PlannedStatement.ResultColumn> columns, BatchCursor rows) {
    cursors().addComputed(name, columns, rows, session.transaction().effects());
  }
}
