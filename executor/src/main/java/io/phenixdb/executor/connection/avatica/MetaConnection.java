package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection: a session, its statements, and the lock that gives the session to one thread at a
 * time, whatever threads the client's requests arrive on.
 */
final class MetaConnection {
  private static final int NOTHING = -1;

  private final Session session;
  private final String catalog;
  private final StorageEngine engine;
  private final Supplier<ConnectionLimits> limits;
  private final LongSupplier nanoClock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Integer, MetaStatement> statements = new ConcurrentHashMap<>();
  private final AtomicInteger nextStatement = new AtomicInteger(1);
  private volatile int running = NOTHING;
  private volatile long lastUsedNanos;
  private volatile ValueForms forms;
  private volatile @Nullable PostgresRules postgres;
  private volatile boolean sizedIntegers = true;
  private volatile @Nullable CopyUpload upload;

  MetaConnection(
      Session session,
      Database database,
      Supplier<ConnectionLimits> limits,
      LongSupplier nanoClock) {
    this.limits = limits;
    this.session = session;
    this.forms = new DriverColumns(session, true);
    this.catalog = database.name();
    this.engine = database.engine();
    this.nanoClock = nanoClock;
    this.lastUsedNanos = nanoClock.getAsLong();
  }

  StorageEngine engine() {
    return engine;
  }

  Session session() {
    return session;
  }

  /**
   * Whether a {@code Long} means BIGINT. Remote drivers of earlier releases send every integer as
   * one.
   */
  boolean hasSizedIntegers() {
    return sizedIntegers;
  }

  void setSizedIntegers(boolean sized) {
    sizedIntegers = sized;
  }

  ValueForms forms() {
    return forms;
  }

  /** Applies {@code compatibility=postgresql}, before the first statement. */
  void actAsPostgres(ZoneId zone) {
    postgres =
        new PostgresRules(
            (TransactionalSession) session,
            zone,
            engine.catalog().access().optionsOf(session.user()).settingsIn(catalog).keySet());
    forms = new PostgresForms(session, engine::catalog);
  }

  /** The rules of {@code compatibility=postgresql}, or null. */
  @Nullable PostgresRules postgres() {
    return postgres;
  }

  /** The exception for a statement that has failed. The caller holds the lock. */
  SQLException failure(RuntimeException cause) {
    // The driver repeats a request that met the limit of open statements.
    boolean repeated =
        cause instanceof DatabaseException known
            && known.state() == SqlState.CONFIGURATION_LIMIT_EXCEEDED
            && statements.size() >= limits.get().statements();
    if (postgres instanceof PostgresRules rules && !repeated) {
      rules.failed();
    }
    return SqlFailures.sql(cause, postgres != null);
  }

  void commit() {
    if (postgres instanceof PostgresRules rules) {
      rules.beforeCommit();
    }
    session.commit();
  }

  /** Notes how many kinds of values a remote driver knows. */
  void knowsKinds(int count) {
    if (count <= ValueKind.INTERVAL.ordinal()) {
      forms = new DriverColumns(session, false);
    }
  }

  /** The session's time zone. */
  ZoneId zone() {
    return session.zone();
  }

  /** The name of the database. */
  String catalog() {
    return catalog;
  }

  /** Takes the session for a statement; {@link #unlock} must follow. */
  void lock(int statementId) {
    if (lock.isHeldByCurrentThread() && session.isCallingBack()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a Java function cannot use the connection that calls it; open another one");
    }
    lock.lock();
    if (lock.getHoldCount() == 1) {
      session.beginRequest();
      running = statementId;
    }
  }

  void unlock() {
    if (lock.getHoldCount() == 1) {
      running = NOTHING;
    }
    lock.unlock();
  }

  /** Notes that the client is there. */
  void touch() {
    lastUsedNanos = nanoClock.getAsLong();
  }

  /** Nanoseconds since the client was last heard of; 0 while a statement runs without its help. */
  long idleNanos() {
    boolean idle = running == NOTHING || (upload instanceof CopyUpload copy && copy.awaitsClient());
    return idle ? nanoClock.getAsLong() - lastUsedNanos : 0;
  }

  /** Starts a COPY whose rows come in parts. An unfinished earlier one fails. */
  void beginUpload(CopyUpload next) {
    abortUpload();
    upload = next;
    next.start();
  }

  /** The COPY that a statement has started; 08P01 if there is none. */
  CopyUpload upload(int statementId) throws SQLException {
    if (upload instanceof CopyUpload copy && copy.statementId() == statementId) {
      return copy;
    }
    throw SqlErrors.of("08P01", "statement " + statementId + " runs no COPY");
  }

  private void abortUpload() {
    if (upload instanceof CopyUpload copy) {
      copy.abort();
    }
  }

  private void abortUpload(int statementId) {
    if (upload instanceof CopyUpload copy && copy.statementId() == statementId) {
      copy.abort();
    }
  }

  /** What the connection may take. */
  ConnectionLimits limits() {
    return limits.get();
  }

  /**
   * Adds a statement.
   *
   * @throws DatabaseException 53400 when the connection has as many as it may
   */
  MetaStatement addStatement(int id, MetaStatement.@Nullable Text text) {
    int most = limits.get().statements();
    if (statements.size() >= most) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the connection has "
              + most
              + " statements open, as many as it may; close those that are done");
    }
    MetaStatement statement = new MetaStatement(this, id, text);
    statements.put(id, statement);
    return statement;
  }

  int nextStatementId() {
    return nextStatement.getAndIncrement();
  }

  @Nullable MetaStatement statement(int id) {
    return statements.get(id);
  }

  void closeStatement(int id) {
    abortUpload(id);
    MetaStatement statement = statements.remove(id);
    if (statement != null) {
      statement.close();
    }
  }

  /** Cancels a statement, whether it is running now or has an open result. */
  void cancel(int statementId) {
    abortUpload(statementId);
    MetaStatement statement = statements.get(statementId);
    if (running == statementId) {
      session.cancelRequest();
    } else if (statement != null) {
      statement.cancelOpenResult();
    }
  }

  /** How far a statement is, if it is running now. */
  RowProgress progress(int statementId) {
    if (running != statementId) {
      return RowProgress.UNKNOWN;
    }
    // Results that are still open began before it.
    return session.running().stream()
        .max(Comparator.comparingLong(StatementActivity::startedMillis))
        .map(activity -> new RowProgress(activity.rowsDone(), activity.rowsTotal()))
        .orElse(RowProgress.UNKNOWN);
  }

  /** Cancels whatever runs. */
  void cancel() {
    abortUpload();
    session.cancelRequest();
  }

  /** Closes statements and session. */
  void close() {
    abortUpload();
    lock.lock();
    try {
      for (Integer id : List.copyOf(statements.keySet())) {
        closeStatement(id);
      }
      session.close();
    } finally {
      lock.unlock();
    }
  }
}
