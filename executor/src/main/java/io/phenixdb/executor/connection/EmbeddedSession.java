package io.phenixdb.executor.connection;

import io.phenixdb.executor.lock.SessionLocks;
import io.phenixdb.executor.notification.Inbox;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.operator.SequenceValues;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.routine.RoutineCache;
import io.phenixdb.executor.routine.RoutineRunner;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.transaction.TransactionMachine;
import io.phenixdb.executor.transaction.TransactionalSession;
import io.phenixdb.planner.parameter.ParameterCasts;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.Collection;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session of a database in this process.
 *
 * <p>A lock makes every call wait for the one before it, so that a server may serve one session
 * from changing threads; fetching rows takes no lock. What other threads may see is volatile or
 * concurrent.
 */
public final class EmbeddedSession implements TransactionalSession {
  private final long id;
  private final String user;
  private final SessionToken token;
  private final SessionRole role;
  private final SessionSchemas schemas;
  private final LeaderRequirement leader;
  private final SettingChanges changes;
  private final TransactionMachine machine;
  private final SessionStatus status;
  private final SessionServices services;
  private final SessionSettings settings;
  private final SessionOptions options;
  private final StatementLimits limits;

  private final SessionSubscriptions channels;
  private final TransactionScope transactions;
  private final TemporaryTables temporaryTables;
  private final PlanningWatch planning;
  private final StatementPreparer preparer;
  private final StatementExecutor executor;
  private final Runnable onClose;
  private final RunningStatements running = new RunningStatements();
  private final ReentrantLock lock = new ReentrantLock();
  private SessionView view;
  private ValueConversion values;

  private final RequestCancel requestCancel = new RequestCancel();

  private final SequenceValues sequences = new SequenceValues();
  private final StatementRecorder recorder;
  private @Nullable CopySource copySource;
  private @Nullable Consumer<Notice> noticeListener;
  private final RoutineCache routines;
  private final SessionLocks locks;
  private final SessionLockWaits lockWaits;
  private final DeferredTriggers deferredTriggers;

  private volatile Consumer<String> endListener = _ -> {};
  private volatile boolean closed;

  private volatile String endReason = "the session is closed";

  /**
   * Connects.
   *
   * @param onClose called once, when the session has ended
   */
  public EmbeddedSession(SessionServices services, Identity identity, Runnable onClose) {
    this.status = new SessionStatus(this, services.clock());
    this.token = new SessionToken(identity, services, status);
    this.services = services;
    this.settings = new SessionSettings(services.defaults(), identity.limits().settings());
    this.limits = new StatementLimits(services, settings, requestCancel);
    this.user = identity.user();
    this.leader = new LeaderRequirement(services.engine(), this::hasStateAtLeader);
    this.onClose = onClose;
    this.id = services.registry().newId();
    this.machine = new TransactionMachine(services.registry().channels(), lock);
    this.channels = new SessionSubscriptions(services.registry().channels(), machine.effects(), id);
    this.temporaryTables = new TemporaryTables(services, id);
    this.transactions = new TransactionScope(services, id, this::beforeCommit, machine);
    this.lockWaits = new SessionLockWaits(id, settings, services);
    this.locks =
        new SessionLocks(
            () -> services.engine().advisoryLocks(id), transactions.kept(), lockWaits::ofRunning);
    locks.refuseWhile(services.engine()::defersToLeader);
    locks.confirmBy(leader::confirmState);
    this.deferredTriggers = new DeferredTriggers(transactions::onEnd);
    this.planning = new PlanningWatch(this, services.clock());
    this.values = services.values().in(settings.datetimeInput(services.clock(), true));
    this.preparer = new StatementPreparer(services, planning, identity, temporaryTables.schema());
    this.routines = new RoutineCache(services.planner(), services.runner(), preparer.statistics());
    this.role = new SessionRole(identity, preparer, this::catalog, this::renewView);
    this.schemas = new SessionSchemas(preparer, this::catalog, role, this::renewView);
    this.changes = new SettingChanges(this, machine.effects());
    this.options = new SessionOptions(this, services, settings, transactions, preparer);
    this.view = newView();
    this.recorder = new StatementRecorder(this, services.registry().history());
    this.executor = new StatementExecutor(this, services, transactions, preparer);
    options.begin();
    services.registry().add(status);
    token.watch();
  }

  private boolean hasStateAtLeader() {
    return temporaryTables.areCommitted() || locks.holdsAny();
  }

  private void beforeCommit(Transaction transaction) {
    leader.confirmState();
    temporaryTables.endTransaction(transaction);
  }

  private void renewView() {
    view = newView();
  }

  private SessionView newView() {
    return new SessionView(
        role.current(),
        role.user(),
        schema(),
        services.databaseName(),
        services.version(),
        settings.zone(),
        settings.dateOrder(),
        this::option,
        sequences,
        new OtherSessions(this, services, transactions));
  }

  // What statements need of their session.

  SessionToken token() {
    return token;
  }

  @Override
  public Identity identity() {
    return token.identity();
  }

  SessionRole roles() {
    return role;
  }

  SessionSchemas schemas() {
    return schemas;
  }

  SessionSettings settings() {
    return settings;
  }

  SettingChanges changes() {
    return changes;
  }

  @Override
  public TransactionMachine transaction() {
    return machine;
  }

  LeaderRequirement leader() {
    return leader;
  }

  TemporaryTables temporaryTables() {
    return temporaryTables;
  }

  SessionView view() {
    return view;
  }

  RunningStatements activities() {
    return running;
  }

  StatementLimits limits() {
    return limits;
  }

  RoutineRunner newRoutines(RunningStatement statement) {
    return new RoutineRunner(
        new SessionRoutineHost(this, services, transactions, preparer, statement), routines);
  }

  SessionLockWaits lockWaits() {
    return lockWaits;
  }

  SessionLocks locks() {
    return locks;
  }

  DeferredTriggers deferredTriggers() {
    return deferredTriggers;
  }

  @Nullable Consumer<Notice> noticeListener() {
    return noticeListener;
  }

  @Override
  public void onNotice(Consumer<Notice> listener) {
    noticeListener = listener;
  }

  PlanningWatch planning() {
    return planning;
  }

  /** Conversions of values in the session's time zone. */
  ValueConversion values() {
    return values;
  }

  /** The plan of a statement whose parameters have other types; see {@link ParameterBinder}. */
  PreparedPlan planWithCasts(PreparedPlan plan, ParameterCasts casts, @Nullable PreparedPlan own) {
    return preparer.withCasts(plan, casts, catalog(), schema(), transactions.open(), own);
  }

  SessionOptions options() {
    return options;
  }

  StatementRecorder recorder() {
    return recorder;
  }

  /** Runs a call under the lock of an open session, and shows its effects to other threads. */
  <T> T locked(Supplier<T> call) {
    if (token.lapse() instanceof String reason && !closed && !lock.isHeldByCurrentThread()) {
      end(reason);
    }
    if (leader.hasLostState() && !closed && !lock.isHeldByCurrentThread()) {
      end(LeaderRequirement.STATE_LOST);
    }
    leader.checkState();
    lock.lock();
    try {
      if (closed) {
        throw new DatabaseException(
            SqlState.CONNECTION_DOES_NOT_EXIST, endReason + "; connect again");
      }
      leader.check();
      options.follow();
      schemas.follow();
      return call.get();
    } finally {
      status.show(transactions);
      unlock();
    }
  }

  /**
   * Takes the lock for a read of one row; {@link #unlock} must follow. Does nothing and returns
   * false when the session is closed or the read would begin a transaction that stays open.
   */
  boolean lockForRead() {
    lock.lock();
    if (closed
        || !token.isUnchecked()
        || leader.isBroken()
        || transactions.starter().seesLatest()
        || (!transactions.autoCommit() && !transactions.isOpen())) {
      lock.unlock();
      return false;
    }
    options.follow();
    return true;
  }

  /** The open transaction, about to run a statement; null when the statement is one of its own. */
  @Nullable Transaction startRead() {
    return transactions.startRead();
  }

  void unlock() {
    try {
      if (transactions.open() instanceof Transaction open
          && lock.getHoldCount() == 1
          && running.isEmpty()) {
        open.releaseSnapshot();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * A statement has ended. That of a query happens outside the lock, when its rows have been read.
   */
  void ended(StatementActivity statement) {
    running.remove(statement);
    if (status.inTransaction() && lock.tryLock()) {
      unlock();
    }
  }

  void locked(Runnable call) {
    Supplier<Boolean> supplier =
        () -> {
          call.run();
          return Boolean.TRUE;
        };
    locked(supplier);
  }

  void countStatement() {
    status.countStatement();
  }

  /** The catalog that the next statement sees. */
  Catalog catalog() {
    Transaction transaction = transactions.open();
    return transaction == null ? services.engine().catalog() : transaction.catalog();
  }

  @Override
  public PreparedStatement plan(String sql, Preparation how) {
    return locked(() -> {
      try {
        transactions.catchUp(lock.getHoldCount() > 1);
        planning.limit(how.timeoutMillis());
        ParameterBinder binder = new ParameterBinder(this, preparer, how.declaredTypes());
        PreparedPlan plan =
            how.once()
                ? preparer.prepareOnce(sql, catalog(), schema(), transactions.open(), values())
                : binder.plan(casts ->
                    preparer.prepare(
                        sql, how.generatedKeys(), casts, catalog(), schema(), transactions.open()));
        EmbeddedStatement statement = new EmbeddedStatement(this, services, executor, binder, plan);
        requestCancel.check();
        return statement;
      } catch (RuntimeException | Error failure) {
        DatabaseException translated = Failures.translate(failure);
        services.metrics().failed(translated.state());
        recorder.failed(sql, null, services.clock().millis(), 0, translated);
        throw translated;
      }
    });
  }

  @Override
  public boolean autoCommit() {
    return transactions.autoCommit();
  }

  @Override
  public void setAutoCommit(boolean autoCommit) {
    locked(() -> {
      if (autoCommit && !transactions.autoCommit()) {
        deferredTriggers.fireBeforeCommit(this, transactions);
      }
      transactions.setAutoCommit(autoCommit);
    });
  }

  @Override
  public void commit() {
    locked(() -> {
      deferredTriggers.fireBeforeCommit(this, transactions);
      transactions.commit();
    });
  }

  @Override
  public void rollback() {
    locked(transactions::rollback);
  }

  @Override
  public boolean inTransaction() {
    return status.inTransaction();
  }

  @Override
  public void savepoint(String name) {
    locked(() -> transactions.savepoint(name));
  }

  @Override
  public void rollbackToSavepoint(String name) {
    locked(() -> transactions.rollbackTo(name));
  }

  @Override
  public void releaseSavepoint(String name) {
    locked(() -> machine.release(name));
  }

  @Override
  public IsolationLevel isolation() {
    return transactions.isolation();
  }

  @Override
  public void setIsolation(IsolationLevel isolation) {
    locked(() -> transactions.requireCanBecome(isolation));
    changes.permanently(
        SettingDefinition.DEFAULT_TRANSACTION_ISOLATION, () -> setIsolation(isolation, true));
  }

  SessionSubscriptions channels() {
    return channels;
  }

  @Override
  public Inbox inbox() {
    return channels.inbox();
  }

  void setIsolation(IsolationLevel isolation, boolean ofSession) {
    locked(() -> {
      transactions.setIsolation(isolation, ofSession);
      status.show(transactions.isolation());
    });
  }

  @Override
  public boolean readOnly() {
    return transactions.readOnly();
  }

  @Override
  public void setReadOnly(boolean readOnly) {
    locked(() -> transactions.requireCanBecomeReadOnly(readOnly));
    changes.permanently(
        SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY, () -> setReadOnly(readOnly, true));
  }

  void setReadOnly(boolean readOnly, boolean ofSession) {
    locked(() -> transactions.setReadOnly(readOnly, ofSession));
  }

  @Override
  public String schema() {
    return schemas.current();
  }

  @Override
  public void setSchema(String name) {
    changes.permanently(SettingDefinition.SEARCH_PATH, () -> schemas.setSchema(name));
  }

  @Override
  public String user() {
    return user;
  }

  @Override
  public String role() {
    return role.current();
  }

  @Override
  public void setRole(@Nullable String name) {
    changes.permanently(SettingDefinition.ROLE, () -> role.set(name));
  }

  @Override
  public String option(String name) {
    return options.get(name);
  }

  @Override
  public void setOption(String name, String value) {
    changes.setBetweenStatements(name, value);
  }

  @Override
  public ZoneId zone() {
    return settings.zone();
  }

  @Override
  public void setClientDialect(Dialect dialect) {
    options.setClientDialect(dialect);
  }

  /** Lets statements and other threads see the settings as they are now. */
  void showSettings() {
    status.show(settings);
    if (status.idleTransactionLimitMillis() > 0) {
      services.registry().watchIdleTransactions();
    }
    view = newView();
    values =
        values.in(
            settings.datetimeInput(
                services.clock(), SettingDefinition.hasStandardSign(options::get)));
  }

  @Override
  public void setCopySource(CopySource source) {
    copySource = source;
  }

  /** Who sends the rows of COPY FROM STDIN, or null. */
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
    return running.list();
  }

  @Override
  public void cancel() {
    for (StatementActivity statement : running.list()) {
      statement.cancellation().cancel();
    }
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
    return !closed && !leader.isBroken();
  }

  @Override
  public void onEnd(Consumer<String> listener) {
    endListener = listener;
  }

  public void end(String reason) {
    endReason = reason;
    close();
    endListener.accept(reason);
  }

  @Override
  public void close() {
    cancel();
    lock.lock();
    try {
      if (closed) {
        return;
      }
      try {
        transactions.close();
      } finally {
        closed = true;
      }
      channels.close();
      locks.releaseAll();
      preparer.close();
      temporaryTables.drop();
    } finally {
      services.registry().remove(status);
      token.close();
      lock.unlock();
    }
    onClose.run();
  }
}
