package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.routine.RoutineCache;
import io.phenixdb.executor.command.routine.RoutineRunner;
import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.session.Workspace;
import io.phenixdb.executor.session.transaction.TransactionMachine;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session of a database in this process.
 *
 * <p>It wires three parts, which are all that most statements need: the {@link SessionGate}, the
 * {@link SessionEnvironment} and the {@link SessionResources}.
 */
public final class EmbeddedSession implements TransactionalSession {
  private static final String NOTIFICATIONS_LOST =
      "the session was ended as it has missed notifications of another node";

  private final long id;
  private final SessionServices services;
  private final SessionStatus status;
  private final SessionSettings settings;
  private final TransactionMachine machine;
  private final TransactionScope transactions;
  private final TransactionModes modes;
  private final SessionGate gate;
  private final SessionResources resources;
  private final SessionEnvironment environment;
  private final StatementPreparer preparer;
  private final StatementExecutor executor;
  private final RoutineCache routines;
  private final Runnable onClose;
  private final RequestCancel requestCancel = new RequestCancel();
  private @Nullable CopySource copySource;
  private @Nullable Consumer<Notice> noticeListener;
  private volatile Consumer<String> endListener = _ -> {};

  /**
   * Connects.
   *
   * @param onClose called once, when the session has ended
   */
  public EmbeddedSession(SessionServices services, Identity identity, Runnable onClose) {
    this.status = new SessionStatus(this, services.clock());
    SessionToken token = new SessionToken(identity, services, status);
    this.services = services;
    this.onClose = onClose;
    this.id = services.registry().newId();
    this.settings = new SessionSettings(services.defaults(), identity.limits().settings());
    ReentrantLock lock = new ReentrantLock();
    this.machine = new TransactionMachine(services.registry().channels(), lock);
    this.transactions = new TransactionScope(services, id, this::beforeCommit, machine);
    this.gate =
        new SessionGate(
            lock,
            token,
            new LeaderRequirement(services.engine(), this::hasStateAtLeader),
            transactions,
            status);
    this.modes = new TransactionModes(gate, transactions, status, this::fireDeferredTriggers);
    this.resources = newResources();
    this.preparer =
        new StatementPreparer(
            services, resources.planning(), identity, resources.temporaryTables().schema());
    this.routines = new RoutineCache(services.planner(), services.runner(), preparer.statistics());
    this.environment =
        new SessionEnvironment(services, settings, preparer, modes, machine.effects(), resources);
    this.executor =
        new StatementExecutor(
            new StatementHost(
                gate, environment, resources, this::newRoutines, this::newCommandContext),
            services,
            transactions,
            preparer);
    gate.followBy(environment.options()::follow, environment.schemas()::follow);
    environment.options().begin();
    services.registry().add(status);
    token.watch();
    inbox().onLoss(() -> Thread.ofVirtual().start(() -> status.end(NOTIFICATIONS_LOST)));
    requirePlace(identity.user());
  }

  /**
   * Checks CONNECT and the connection limit. The session counts itself, so that two which begin at
   * once cannot both take the last place.
   */
  private void requirePlace(String user) {
    AccessControl access = services.engine().catalog().access();
    if (!access.mayUseDatabase(environment.roles().rightsOf(user), Privilege.CONNECT)) {
      close();
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied for database \"%s\": user %s lacks the privilege CONNECT"
              .formatted(services.databaseName(), user));
    }
    int limit = access.optionsOf(user).connectionLimit();
    if (limit >= 0 && !access.isSuperuser(user) && services.registry().countOfUser(user) > limit) {
      close();
      throw new DatabaseException(
          SqlState.TOO_MANY_CONNECTIONS, "too many connections for role \"" + user + "\"");
    }
  }

  private SessionResources newResources() {
    StatementLimits limits = new StatementLimits(services, settings, requestCancel);
    SessionLockWaits lockWaits = new SessionLockWaits(id, settings, services);
    SessionLocks locks =
        new SessionLocks(
            () -> services.engine().advisoryLocks(id), transactions.kept(), lockWaits::ofRunning);
    locks.refuseWhile(services.engine()::defersToLeader);
    locks.confirmBy(gate.leader()::confirmState);
    return new SessionResources(
        limits,
        lockWaits,
        locks,
        new SessionSubscriptions(services.registry().channels(), machine.effects(), id),
        new TemporaryTables(services, id),
        new DeferredTriggers(transactions::onEnd),
        new PlanningWatch(limits, gate.running(), services.clock()),
        new StatementRecorder(status, settings, services.registry().history()));
  }

  @Override
  public boolean holdsAdvisoryLocks() {
    return resources.locks().holdsAny();
  }

  private boolean hasStateAtLeader() {
    return resources.temporaryTables().areCommitted() || holdsAdvisoryLocks();
  }

  private void beforeCommit(Transaction transaction) {
    gate.leader().confirmState();
    resources.temporaryTables().endTransaction(transaction);
  }

  private void fireDeferredTriggers() {
    resources.deferredTriggers().fireBeforeCommit(this, transactions);
  }

  private CommandContext newCommandContext(RunningStatement statement) {
    return new SessionCommandContext(this, services, transactions, preparer, statement);
  }

  SessionGate gate() {
    return gate;
  }

  SessionEnvironment environment() {
    return environment;
  }

  SessionResources resources() {
    return resources;
  }

  TransactionModes modes() {
    return modes;
  }

  @Override
  public Identity identity() {
    return gate.token().identity();
  }

  @Override
  public TransactionMachine transaction() {
    return machine;
  }

  @Override
  public Workspace workspace() {
    return ownWorkspace();
  }

  SessionWorkspace ownWorkspace() {
    return new SessionWorkspace(services, resources.limits(), environment);
  }

  private RoutineRunner newRoutines(RunningStatement statement) {
    return new RoutineRunner(
        new SessionRoutineHost(this, services, transactions, preparer, statement), routines);
  }

  /** Without a listener, a notice becomes a warning of the statement. */
  void send(Notice notice, RunningStatement statement) {
    if (!notice.reaches(option("client_min_messages"))) {
      return;
    }
    if (noticeListener != null) {
      noticeListener.accept(notice);
    } else {
      statement.warn(notice.message());
    }
  }

  @Override
  public void onNotice(Consumer<Notice> listener) {
    noticeListener = listener;
  }

  @Override
  public PreparedStatement plan(String sql, Preparation how) {
    return gate.locked(() -> {
      try {
        transactions.catchUp(gate.isNested());
        resources.planning().limit(how.timeoutMillis());
        ParameterBinder binder = new ParameterBinder(environment, preparer, how.declaredTypes());
        PreparedPlan plan =
            how.once()
                ? preparer.prepareOnce(
                    sql, environment.catalog(), schema(), transactions.open(), environment.values())
                : binder.plan(casts ->
                    preparer.prepare(
                        sql,
                        how.generatedKeys(),
                        casts,
                        environment.catalog(),
                        schema(),
                        transactions.open()));
        EmbeddedStatement statement =
            new EmbeddedStatement(
                gate, environment, resources.planning(), services, executor, binder, plan);
        requestCancel.check();
        return statement;
      } catch (RuntimeException | Error failure) {
        DatabaseException translated = Failures.translate(failure);
        services.metrics().failed(translated.state());
        resources.recorder().failed(sql, null, services.clock().millis(), 0, translated);
        throw translated;
      }
    });
  }

  /**
   * Runs a function in the place of a query, with the catalog, settings and snapshot that the query
   * would have. The reference evaluator of the tests reads the database in this way.
   */
  public <T> T inspect(BiFunction<PlanningContext, ExecutionContext, T> inspection) {
    return gate.locked(() -> executor.inspect(inspection));
  }

  /** The Java functions that an inspection may bind. */
  public RegisteredFunctions functions() {
    return services.planner().functions();
  }

  @Override
  public boolean autoCommit() {
    return transactions.autoCommit();
  }

  @Override
  public void setAutoCommit(boolean autoCommit) {
    committing(() -> modes.setAutoCommit(autoCommit));
  }

  @Override
  public void commit() {
    commitBy(null);
  }

  /** Ends the open transaction as {@link TransactionScope#commitBy} does. */
  void commitBy(@Nullable Consumer<Transaction> taker) {
    committing(() ->
        gate.locked(() -> {
          fireDeferredTriggers();
          transactions.commitBy(taker);
        }));
  }

  /** A commit checks the deferred constraints. */
  private void committing(Runnable work) {
    String role = role();
    try {
      work.run();
    } catch (DatabaseException failure) {
      throw environment.reported(failure, role, false);
    }
  }

  @Override
  public void rollback() {
    gate.locked(transactions::rollback);
  }

  @Override
  public boolean inTransaction() {
    return status.inTransaction();
  }

  @Override
  public void savepoint(String name) {
    gate.locked(() -> transactions.savepoint(name));
  }

  @Override
  public void rollbackToSavepoint(String name) {
    gate.locked(() -> transactions.rollbackTo(name));
  }

  @Override
  public void releaseSavepoint(String name) {
    gate.locked(() -> machine.release(name));
  }

  @Override
  public IsolationLevel isolation() {
    return transactions.isolation();
  }

  @Override
  public void setIsolation(IsolationLevel isolation) {
    gate.locked(() -> transactions.requireCanBecome(isolation));
    environment
        .changes()
        .permanently(
            SettingDefinition.DEFAULT_TRANSACTION_ISOLATION,
            () -> modes.setIsolation(isolation, true));
  }

  @Override
  public Inbox inbox() {
    return resources.channels().inbox();
  }

  @Override
  public boolean readOnly() {
    return transactions.readOnly();
  }

  @Override
  public void setReadOnly(boolean readOnly) {
    gate.locked(() -> transactions.requireCanBecomeReadOnly(readOnly));
    environment
        .changes()
        .permanently(
            SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY,
            () -> modes.setReadOnly(readOnly, true));
  }

  @Override
  public String schema() {
    return environment.schemas().current();
  }

  @Override
  public void setSchema(String name) {
    environment
        .changes()
        .permanently(SettingDefinition.SEARCH_PATH, () -> environment.schemas().setSchema(name));
  }

  @Override
  public String user() {
    return identity().user();
  }

  @Override
  public String role() {
    return environment.roles().current();
  }

  @Override
  public void setRole(@Nullable String name) {
    environment.changes().permanently(SettingDefinition.ROLE, () -> environment.roles().set(name));
  }

  @Override
  public String option(String name) {
    return environment.options().get(name);
  }

  @Override
  public long settingsVersion() {
    return environment.settingsVersion();
  }

  /** In a cluster, the catalog that a query sees depends on other nodes too. */
  @Override
  public @Nullable Object catalogStamp() {
    List<Object> stamp =
        gate.locked(() ->
            !autoCommit()
                    || inTransaction()
                    || gate.isNested()
                    || !services.engine().members().isEmpty()
                ? List.of()
                : List.of(environment.catalog(), settingsVersion(), functions().version()));
    return stamp.isEmpty() ? null : stamp;
  }

  @Override
  public void setOption(String name, String value) {
    environment.changes().setBetweenStatements(name, value);
  }

  @Override
  public ZoneId zone() {
    return settings.zone();
  }

  @Override
  public void setClient(ClientSocket socket, Supplier<List<SessionControl.Prepared>> prepared) {
    status.setClient(socket, prepared);
  }

  @Override
  public void setCopySource(@Nullable CopySource source) {
    copySource = source;
  }

  /** The source of the rows of COPY FROM STDIN, or null. */
  @Nullable CopySource copySource() {
    return copySource;
  }

  // What other threads see and do.

  @Override
  public long id() {
    return id;
  }

  @Override
  public Collection<StatementActivity> running() {
    return gate.running().list();
  }

  @Override
  public void cancel() {
    for (StatementActivity statement : gate.running().list()) {
      statement.cancellation().cancel();
    }
  }

  @Override
  public boolean isCallingBack() {
    return gate.isHeld();
  }

  @Override
  public void reassign() {
    environment.learning().reassign();
  }

  @Override
  public void beginRequest() {
    requestCancel.begin();
  }

  @Override
  public void cancelRequest() {
    requestCancel.cancel();
    cancel();
  }

  @Override
  public boolean isOpen() {
    return gate.isOpen();
  }

  @Override
  public void onEnd(Consumer<String> listener) {
    endListener = listener;
  }

  public void end(String reason) {
    gate.setEndReason(reason);
    close();
    endListener.accept(reason);
  }

  @Override
  public void close() {
    cancel();
    boolean closed;
    try {
      closed = gate.close(this::release);
    } finally {
      services.registry().remove(status);
      gate.token().close();
    }
    if (closed) {
      onClose.run();
    }
  }

  private void release() {
    resources.channels().close();
    resources.locks().releaseAll();
    preparer.close();
    resources.temporaryTables().drop();
  }
}
