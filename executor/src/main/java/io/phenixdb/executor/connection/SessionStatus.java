package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.setting.IsolationNames;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A session as other threads see it. Only the holder of the session's lock changes it. */
final class SessionStatus implements SessionInfo {
  private final EmbeddedSession session;
  private final Clock clock;
  private final long connectedMillis;
  private final AtomicLong statements = new AtomicLong();
  private volatile String applicationName = "";
  private volatile boolean inTransaction;
  private volatile long transactionMillis;
  private volatile long idleTransactionLimitMillis;
  private volatile long transactionLimitMillis;
  private volatile String isolationText = IsolationNames.text(IsolationLevel.READ_COMMITTED);
  private volatile @Nullable ClientSocket socket;
  private Supplier<List<SessionControl.Prepared>> protocolStatements = List::of;
  private final AtomicReference<@Nullable StatementActivity> last = new AtomicReference<>();
  private final AtomicLong lastEndMillis = new AtomicLong();

  SessionStatus(EmbeddedSession session, Clock clock) {
    this.session = session;
    this.clock = clock;
    this.connectedMillis = clock.millis();
  }

  EmbeddedSession session() {
    return session;
  }

  void show(TransactionScope transactions) {
    boolean open = transactions.isOpen();
    if (open != inTransaction) {
      inTransaction = open;
      transactionMillis = open ? clock.millis() : 0;
      show(transactions.isolation());
    }
  }

  void show(IsolationLevel isolation) {
    isolationText = IsolationNames.text(isolation);
  }

  void show(SessionSettings settings) {
    idleTransactionLimitMillis = settings.idleTransactionLimitMillis();
    transactionLimitMillis = settings.transactionLimitMillis();
    applicationName = settings.get(SettingDefinition.of(SettingDefinition.APPLICATION_NAME));
  }

  void setClient(ClientSocket connection, Supplier<List<SessionControl.Prepared>> prepared) {
    socket = connection;
    protocolStatements = prepared;
  }

  List<SessionControl.Prepared> protocolStatements() {
    return protocolStatements.get();
  }

  /** Any thread may call it. */
  void ended(StatementActivity statement) {
    lastEndMillis.setRelease(clock.millis());
    last.setRelease(statement);
  }

  @Override
  public @Nullable StatementActivity lastStatement() {
    return last.get();
  }

  @Override
  public long idleSinceMillis() {
    return Math.max(connectedMillis, lastEndMillis.get());
  }

  @Override
  public @Nullable ClientSocket socket() {
    return socket;
  }

  void countStatement() {
    statements.setOpaque(statements.getPlain() + 1);
  }

  @Override
  public long id() {
    return session.id();
  }

  @Override
  public String user() {
    return session.user();
  }

  @Override
  public String schema() {
    return session.schema();
  }

  @Override
  public String applicationName() {
    return applicationName;
  }

  @Override
  public boolean inTransaction() {
    return inTransaction;
  }

  @Override
  public long transactionMillis() {
    return transactionMillis;
  }

  @Override
  public long idleTransactionLimitMillis() {
    return idleTransactionLimitMillis;
  }

  @Override
  public long transactionLimitMillis() {
    return transactionLimitMillis;
  }

  @Override
  public String isolationText() {
    return isolationText;
  }

  @Override
  public long connectedMillis() {
    return connectedMillis;
  }

  @Override
  public long statements() {
    return statements.get();
  }

  @Override
  public Collection<StatementActivity> running() {
    return session.running();
  }

  @Override
  public void cancel() {
    session.cancel();
  }

  @Override
  public void close() {
    session.close();
  }

  @Override
  public void end(String reason) {
    session.end(reason);
  }
}
