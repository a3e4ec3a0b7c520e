package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.LeaderNeed;
import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.connection.forwarding.Request.Operation;
import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.session.Workspace;
import io.phenixdb.executor.session.transaction.TransactionMachine;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.IsolationLevel;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session that reads on this node and runs what may write on the leader; its {@link Route} knows
 * where it is. On the leader it is the local session. A lock makes every call wait for the one
 * before.
 */
final class ForwardingSession implements TransactionalSession {
  private final EmbeddedSession local;
  private final ValueConversion values;
  private final Route route;
  private final LeaderTransaction onLeader;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong lastId = new AtomicLong();

  /** Settings that the leader has told, and how the session stood then. */
  private final Map<String, String> options = new HashMap<>();

  private @Nullable SessionState optionsState;
  private Reply.@Nullable Status optionsStatus;

  ForwardingSession(Database database, Identity identity) {
    this.local = (EmbeddedSession) database.connect(identity);
    this.values = database.values();
    this.route = new Route(database.engine(), local);
    this.onLeader = new LeaderTransaction(local.transaction(), route);
  }

  <T extends @Nullable Object> T locked(Supplier<T> call) {
    lock.lock();
    try {
      if (!local.isOpen()) {
        route.close(); // Others may have ended it; its transaction on the leader ends with it.
      }
      return call.get();
    } finally {
      lock.unlock();
    }
  }

  void lockedRun(Runnable call) {
    var unused =
        locked(() -> {
          call.run();
          return true;
        });
  }

  EmbeddedSession local() {
    return local;
  }

  @Override
  public TransactionMachine transaction() {
    return local.transaction();
  }

  @Override
  public Workspace workspace() {
    return local.workspace();
  }

  LeaderTransaction onLeader() {
    return onLeader;
  }

  Route route() {
    return route;
  }

  ValueConversion values() {
    return values.in(
        new DatetimeInput(
            zone(),
            DateStyle.DEFAULT.with(option(SettingDefinition.DATE_STYLE)).order(),
            InstantSource.system(),
            SettingDefinition.hasStandardSign(this::option)));
  }

  /** A number for a statement or a result on the leader. */
  long newId() {
    return lastId.incrementAndGet();
  }

  @Override
  public boolean isForwarded() {
    return route.held() instanceof Reply.Status status && status.inTransaction();
  }

  @Override
  public PreparedStatement plan(String sql, Preparation how) {
    return locked(() -> new ForwardingStatement(this, Request.Prepare.of(newId(), sql, how)));
  }

  private String control(Operation operation, String... arguments) {
    List<String> all = List.of(arguments);
    return locked(() -> {
      boolean isLocal = route.returnToLocal();
      boolean begins = operation == Operation.SAVEPOINT && isLocal && !local.readOnly();
      if (!isLocal || (begins && route.mayForward() && LeaderNeed.forwardsTransactions(local))) {
        try {
          boolean mayCommit =
              operation == Operation.COMMIT || operation == Operation.SET_AUTO_COMMIT;
          Request.Control call = new Request.Control(operation, all);
          Route.Answered done =
              onLeader.control(call, () -> route.call(call, new ByteWriter(0), mayCommit));
          return ((Reply.Done) done.answer()).value();
        } catch (Route.NoLeader e) {
          if (!isLocal) {
            throw e.refusal();
          }
        }
      }
      if (operation == Operation.SAVEPOINT) {
        route.readOwnWrites(); // It may begin a transaction.
      }
      return operation.on(local, all);
    });
  }

  @Override
  public void setAutoCommit(boolean autoCommit) {
    control(Operation.SET_AUTO_COMMIT, Boolean.toString(autoCommit));
  }

  @Override
  public void commit() {
    control(Operation.COMMIT);
  }

  @Override
  public void rollback() {
    control(Operation.ROLLBACK);
  }

  @Override
  public void savepoint(String name) {
    control(Operation.SAVEPOINT, name);
  }

  @Override
  public void rollbackToSavepoint(String name) {
    control(Operation.ROLLBACK_TO_SAVEPOINT, name);
  }

  @Override
  public void releaseSavepoint(String name) {
    control(Operation.RELEASE_SAVEPOINT, name);
  }

  @Override
  public void setIsolation(IsolationLevel isolation) {
    control(Operation.SET_ISOLATION, isolation.name());
  }

  @Override
  public void setReadOnly(boolean readOnly) {
    control(Operation.SET_READ_ONLY, Boolean.toString(readOnly));
  }

  @Override
  public void setSchema(String schema) {
    control(Operation.SET_SCHEMA, schema);
  }

  @Override
  public void setRole(@Nullable String role) {
    control(Operation.SET_ROLE, role == null ? new String[0] : new String[] {role});
  }

  @Override
  public void setOption(String name, String value) {
    control(Operation.SET_OPTION, name, value);
  }

  /** The catalog that a query sees may be the leader's. */
  @Override
  public @Nullable Object catalogStamp() {
    return null;
  }

  /** The leader does not report a version. */
  @Override
  public long settingsVersion() {
    return -1;
  }

  /**
   * PostgreSQL's protocol asks for several settings after each statement, so the leader's are kept.
   */
  @Override
  public String option(String name) {
    return locked(() -> {
      if (name.equals(
          SettingDefinition
              .SESSION_AUTHORIZATION)) { // A leader of an earlier release does not know it.
        return route.pendingState() instanceof SessionState state
            ? state.settings().getOrDefault(name, user())
            : local.option(name);
      }
      if (route.held() == null) {
        return control(Operation.OPTION, name);
      }
      if (!Objects.equals(optionsState, route.pendingState())
          || !Objects.equals(optionsStatus, route.held())) {
        options.clear();
        optionsState = route.pendingState();
        optionsStatus = route.held();
      }
      return options.computeIfAbsent(name, key -> control(Operation.OPTION, key));
    });
  }

  /** Reads a property from the leader's last reply while the session is there, else locally. */
  private <T> T property(Function<Reply.Status, T> onLeader, Supplier<T> here) {
    return locked(() -> {
      if (route.held() instanceof Reply.Status status) {
        return onLeader.apply(status);
      }
      var unused = route.returnToLocal();
      return here.get();
    });
  }

  @Override
  public boolean autoCommit() {
    return route.pendingState() instanceof SessionState state
        ? "on".equals(state.settings().get(SettingDefinition.AUTOCOMMIT))
        : local.autoCommit();
  }

  @Override
  public boolean inTransaction() {
    return route.held() instanceof Reply.Status status
        ? status.inTransaction()
        : local.inTransaction();
  }

  @Override
  public IsolationLevel isolation() {
    return property(Reply.Status::isolation, local::isolation);
  }

  @Override
  public boolean readOnly() {
    return property(Reply.Status::readOnly, local::readOnly);
  }

  @Override
  public String schema() {
    return property(Reply.Status::schema, local::schema);
  }

  @Override
  public ZoneId zone() {
    return property(status -> ZoneId.of(status.zone()), local::zone);
  }

  @Override
  public void setClient(ClientSocket socket, Supplier<List<SessionControl.Prepared>> prepared) {
    local.setClient(socket, prepared);
  }

  @Override
  public String role() {
    return route.pendingState() instanceof SessionState state ? state.role() : local.role();
  }

  @Override
  public Identity identity() {
    return local.identity();
  }

  @Override
  public String user() {
    return local.user();
  }

  @Override
  public long id() {
    return local.id();
  }

  @Override
  public void setCopySource(@Nullable CopySource source) {
    local.setCopySource(source);
    route.setCopySource(source);
  }

  @Override
  public void onNotice(Consumer<Notice> listener) {
    local.onNotice(listener);
  }

  @Override
  public void onEnd(Consumer<String> listener) {
    local.onEnd(listener);
  }

  @Override
  public boolean isCallingBack() {
    return local.isCallingBack();
  }

  @Override
  public boolean holdsAdvisoryLocks() {
    return local.holdsAdvisoryLocks();
  }

  @Override
  public Inbox inbox() {
    route.takeNotifications();
    return local.inbox();
  }

  @Override
  public Collection<StatementActivity> running() {
    return local.running();
  }

  @Override
  public void cancel() {
    local.cancel();
    route.cancel();
  }

  @Override
  public void reassign() {
    local.reassign();
  }

  @Override
  public void beginRequest() {
    local.beginRequest();
  }

  @Override
  public void cancelRequest() {
    local.cancelRequest();
    route.cancel();
  }

  @Override
  public boolean isOpen() {
    return local.isOpen() && !route.isLost();
  }

  @Override
  public void close() {
    local.close();
    route.close();
  }
}
