package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.NamedStatements;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The session as the command that it runs sees it. Confined to the session. */
record SessionCommandContext(
    EmbeddedSession session,
    SessionServices services,
    TransactionScope transactions,
    StatementPreparer preparer,
    RunningStatement statement)
    implements CommandContext {

  @Override
  public @Nullable CopySource copySource() {
    return session.copySource();
  }

  @Override
  public Command.Begin endAndChain(Command.Begin modes, Runnable end) {
    return session.transaction().endAndChain(modes, end);
  }

  @Override
  public StorageEngine engine() {
    return services.engine();
  }

  @Override
  public SystemSettings systemSettings() {
    return services.settings();
  }

  @Override
  public Transaction transaction() {
    return statement.unit().transaction();
  }

  @Override
  public StatementActivity activity() {
    return statement.activity();
  }

  @Override
  public void skipped(String reason) {
    session.send(Notice.of(reason + ", skipping"), statement);
  }

  @Override
  public NamedStatements namedStatements() {
    return preparer.namedStatements();
  }

  @Override
  public PlannedStatement plan(Substatement part, UnaryOperator<PlanningContext> scope) {
    return planner()
        .plan(part, scope.apply(preparer.partContext(session.schema(), transaction(), true)));
  }

  @Override
  public PlannedStatement planAsWritten(Substatement part) {
    return planner().plan(part, preparer.partContext(session.schema(), transaction(), false));
  }

  @Override
  public StatementPlanner planner() {
    return services.planner();
  }

  @Override
  public void changeAfterCommit(String database, List<CatalogChange> changes) {
    var _ = lockRoles(changes); // This database stores nothing that names the roles.
    transactions.afterCommit(() -> databases().change(database, changes));
  }

  @Override
  public void createdFirstRole() {
    preparer.keepRightsOf(session.user());
  }

  @Override
  public ExecutionContext execution(@Nullable Object[] parameters, @Nullable QueryProfile profile) {
    return statement.context(parameters, profile).in(session.environment().view());
  }

  @Override
  public Outcome begin(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
    return transactions.beginExplicit(isolation, readOnly)
        ? Outcome.DONE
        : Outcome.warning("a transaction is open already; BEGIN changed nothing");
  }

  @Override
  public void setTransaction(
      @Nullable IsolationLevel isolation, @Nullable Boolean readOnly, boolean ofSession) {
    if (isolation != null) {
      session
          .environment()
          .changes()
          .record(
              SettingDefinition.TRANSACTION_ISOLATION,
              false,
              () -> session.modes().setIsolation(isolation, ofSession));
    }
    if (readOnly != null) {
      session
          .environment()
          .changes()
          .record(
              SettingDefinition.TRANSACTION_READ_ONLY,
              false,
              () -> session.modes().setReadOnly(readOnly, ofSession));
    }
  }

  @Override
  public Outcome twoPhase(Command.TwoPhase step) {
    return new TwoPhaseSteps(session, engine(), transactions).run(step);
  }

  @Override
  public void importSnapshot(String id) {
    transactions.importSnapshot(services.registry().snapshots(), id);
  }

  @Override
  public void afterOwnCommit(Runnable step) {
    if (transactions.eachCommits()) {
      transactions.afterCommit(step);
    }
  }

  @Override
  public SessionChannels channels() {
    return session.resources().channels();
  }

  @Override
  public void setOption(String name, @Nullable String value, boolean local) {
    session.environment().changes().set(name, value, local);
  }

  @Override
  public void setSchema(String schema, boolean local) {
    session
        .environment()
        .changes()
        .record(
            SettingDefinition.SEARCH_PATH,
            local,
            () -> session.environment().schemas().setSchema(schema));
  }

  @Override
  public void closeCursors() {
    session.transaction().cursors().closeAll();
  }

  @Override
  public void resetAll() {
    session.environment().changes().resetAll();
    session.environment().learning().reassign();
  }

  @Override
  public void dropTemporaryTables() {
    session.resources().temporaryTables().drop();
  }

  @Override
  public void forgetSequenceValues() {
    session.environment().view().sequences().forget();
  }

  @Override
  public Outcome runProcedure(Command.RunProcedure call, @Nullable Object[] parameters) {
    return statement.routines().run(call, parameters, true);
  }

  @Override
  public void setConstraints(Command.SetConstraints set) {
    DeferredTriggers triggers = session.resources().deferredTriggers();
    Transaction transaction = transaction();
    triggers.fireIfCommitWaits(transaction, statement.routines());
    ConstraintModes before = transaction.constraintModes();
    transaction.setConstraintModes(before.with(set.names(), set.deferred()));
    transactions.onEnd(() -> transaction.setConstraintModes(before));
    if (!set.deferred()) {
      triggers.fireImmediate(transaction, statement.routines());
    }
  }

  @Override
  public PlanningContext planning() {
    return preparer.context(session.schema(), transaction());
  }

  @Override
  public void releaseLocks() {
    session.resources().locks().releaseAll();
  }

  @Override
  public Databases databases() {
    return services.databases();
  }

  @Override
  public String databaseName() {
    return services.databaseName();
  }

  @Override
  public void afterCommit(Runnable step) {
    transactions.afterCommit(step);
  }

  @Override
  public List<CatalogChange> lockRoles(List<CatalogChange> changes) {
    LockWait wait = session.resources().lockWaits().ofRunning(activity().cancellation());
    return databases()
        .lockRoles(
            new Databases.RoleUser(
                databaseName(),
                session.id(),
                engine(),
                transaction(),
                wait,
                transactions.kept()::onRelease),
            changes);
  }

  @Override
  public ReplicationSlots slots() {
    return services.registry().slots(services.engine());
  }
}
