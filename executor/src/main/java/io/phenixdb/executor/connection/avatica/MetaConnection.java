package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.InitialSettings;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.url.Compatibility;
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
  private final ValueForms forms;
  private final ColumnTypes types;
  private final DescribedColumns described;
  private final Compatibility compatibility;
  private final InitialSettings initial;
  private final @Nullable AbortRule abortRule;
  private volatile @Nullable CopyUpload upload;

  MetaConnection(
      Session session,
      Database database,
      DriverLogin login,
      Supplier<ConnectionLimits> limits,
      LongSupplier nanoClock) {
    this.limits = limits;
    this.session = session;

    this.catalog = database.name();
    this.engine = database.engine();
    this.nanoClock = nanoClock;
    this.lastUsedNanos = nanoClock.getAsLong();
    this.compatibility = login.compatibility();
    this.forms = new ValueForms(session, login.format());
    this.types = new ColumnTypes(forms, compatibility, () -> engine.catalog());
    this.described = new DescribedColumns(types, catalog);
    this.abortRule =
        compatibility.abortsOnError() ? new AbortRule((TransactionalSession) session) : null;
    this.initial = login.applyTo(session, database);
  }

  StorageEngine engine() {
    return engine;
  }

  Session session() {
    return session;
  }

  ValueForms forms() {
    return forms;
  }

  ColumnTypes types() {
    return types;
  }

  DescribedColumns described() {
    return described;
  }

  Compatibility compatibility() {
    return compatibility;
  }

  /** The settings to which RESET returns. */
  InitialSettings initialSettings() {
    return initial;
  }

  /** Null if a transaction survives an error. */
  @Nullable AbortRule abortRule() {
    return abortRule;
  }

  boolean isAborted() {
    return abortRule != null && abortRule.isAborted();
  }

  /** An error in the form that the driver has asked for. */
  SQLException presented(RuntimeException cause) {
    return SqlFailures.sql(cause, compatibility.usesPgjdbcClasses());
  }

  /** The exception for a statement that has failed. The caller holds the lock. */
  SQLException failure(RuntimeException cause) {
    // The driver repeats a request that met the limit of open statements.
    boolean repeated =
        cause instanceof DatabaseException known
            && known.state() == SqlState.CONFIGURATION_LIMIT_EXCEEDED
            && statements.size() >= limits.get().statements();
    if (abortRule != null && !repeated) {
      abortRule.failed();
    }
    return presented(cause);
  }

  void commit() {
    if (abortRule != null) {
      abortRule.beforeCommit();
    }
    session.commit();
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

  /** Whether the connection may have one more statement. */
  boolean hasRoom() {
    return statements.size() < limits.get().statements();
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
