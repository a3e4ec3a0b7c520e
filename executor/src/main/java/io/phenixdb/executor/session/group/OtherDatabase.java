package io.phenixdb.executor.session.group;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A database beside the main one, whether it is open or not. It opens when it is used, and can
 * close again when it has no session. Thread-safe.
 */
final class OtherDatabase implements Database {
  private static final long LOCK_PAUSE_MILLIS = 10;

  private final String name;
  private final Database main;
  private final DatabaseOpenings openings;
  private final Runnable onOpened;

  /** Held while it opens or closes. */
  private final ReentrantLock lock = new ReentrantLock();

  private volatile DatabaseOpenings.@Nullable Open open;

  /** Null while it is open, and after a crash or a restore. */
  private volatile @Nullable ClosedDatabase closed;

  /** Why it cannot be used any more, or null. */
  private volatile @Nullable SqlState ended;

  private volatile boolean closing;
  private volatile long usedMillis;

  /** The calls in progress that need it open. Guarded by the lock. */
  private int users;

  /** Java functions are registered with the open database, and would be lost. */
  private volatile boolean hasFunctions;

  /**
   * A closed database.
   *
   * @param onOpened called after each opening, without any lock
   */
  OtherDatabase(String name, Database main, DatabaseOpenings openings, Runnable onOpened) {
    this.name = name;
    this.main = main;
    this.openings = openings;
    this.onOpened = onOpened;
    this.closed = openings.noteOf(name);
  }

  /** Takes over a database that has just been opened, before others know of this object. */
  void openedAs(DatabaseOpenings.Open opened) {
    open = opened;
    closed = null;
    touch();
  }

  /** Does something with the database, which stays open meanwhile. */
  <T> T use(Function<DatabaseOpenings.Open, T> work) {
    boolean opens;
    DatabaseOpenings.Open current;
    acquire();
    try {
      opens = open == null;
      if (opens) {
        openedAs(openings.open(name));
      }
      current = Objects.requireNonNull(open);
      users++;
    } finally {
      lock.unlock();
    }
    try {
      if (opens) {
        onOpened.run();
      }
      return work.apply(current);
    } finally {
      lock.lock();
      users--;
      lock.unlock();
    }
  }

  /** The closing waits for sessions and background tasks, so these must not wait for it. */
  private void acquire() {
    try {
      do {
        requireUsable(closing && Scheduler.isInTask() ? SqlState.SHUTTING_DOWN : ended);
      } while (!lock.tryLock() && !lock.tryLock(LOCK_PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "interrupted while database \"" + name + "\" opens", e);
    }
    if (ended != null) {
      lock.unlock();
      requireUsable(ended);
    }
  }

  private void requireUsable(@Nullable SqlState reason) {
    if (reason != null) {
      throw reason == SqlState.INVALID_CATALOG_NAME
          ? DatabaseGroup.unknown(name)
          : new DatabaseException(reason, "database \"" + name + "\" is closing");
    }
  }

  /** As {@link #use}, for one of all databases, of which any may be dropped meanwhile. */
  void unlessDropped(Consumer<StorageEngine> work) {
    try {
      var _ =
          use(opened -> {
            work.accept(opened.database().engine());
            return opened;
          });
    } catch (DatabaseException failure) {
      if (ended != SqlState.INVALID_CATALOG_NAME) {
        throw failure;
      }
    }
  }

  /** The open database, which may close at any moment; null if it is closed. */
  @Nullable Database ifOpen() {
    return open instanceof DatabaseOpenings.Open current ? current.database() : null;
  }

  /** What was noted at its closing, or null. */
  @Nullable ClosedDatabase note() {
    return closed;
  }

  /** False if it has nothing to do with a role. */
  boolean mayName(String role) {
    return !(closed instanceof ClosedDatabase note) || note.mayName(role);
  }

  /** As {@link #mayName}, but false for a database that has failed to open. */
  boolean isKnownToName(String role) {
    return (open != null || closed != null || lock.isLocked()) && mayName(role);
  }

  /** When it opened, or last had a client. */
  long usedMillis() {
    return usedMillis;
  }

  void touch() {
    usedMillis = main.clock().millis();
  }

  /** Whether it is open, and nothing keeps it from closing. */
  boolean isIdle() {
    return open instanceof DatabaseOpenings.Open current
        && !hasFunctions
        && openings.canClose(current);
  }

  /** Closes it if it is idle. It never waits for another thread that opens or closes it. */
  void closeIfIdle() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (users == 0 && isIdle()) {
        closeNow();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Closes it for good, and ends its sessions.
   *
   * @param reason 3D000 if it is dropped, 57P01 if the server stops
   */
  void end(SqlState reason) {
    DatabaseOpenings.Open last;
    lock.lock();
    try {
      ended = reason;
      last = open;
      open = null;
    } finally {
      lock.unlock();
    }
    if (last != null) {
      var _ = openings.close(last, reason == SqlState.SHUTTING_DOWN);
    }
  }

  private void closeNow() {
    DatabaseOpenings.Open last = Objects.requireNonNull(open);
    closing = true;
    open = null;
    try {
      closed = openings.close(last, true);
    } finally {
      closing = false;
    }
  }

  private Database opened() {
    return ifOpen() instanceof Database database ? database : use(DatabaseOpenings.Open::database);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Databases databases() {
    return main.databases();
  }

  @Override
  public Session connect(String user) {
    return connect(Identity.of(user));
  }

  @Override
  public Session connect(Identity identity) {
    touch();
    return use(current -> current.database().connect(identity));
  }

  @Override
  public InstantSource clock() {
    return main.clock();
  }

  /**
   * Without a session, the caller may find the engine closed, and can then read only its catalog.
   */
  @Override
  public StorageEngine engine() {
    return opened().engine();
  }

  @Override
  public MeterRegistry metrics() {
    return opened().metrics();
  }

  @Override
  public SystemSettings settings() {
    return opened().settings();
  }

  @Override
  public FunctionRegistry functions() {
    hasFunctions = true;
    return use(current -> current.database().functions());
  }

  @Override
  public ValueConversion values() {
    return main.values();
  }

  @Override
  public boolean cancel(long sessionId) {
    return ifOpen() instanceof Database database && database.cancel(sessionId);
  }

  @Override
  public int sessionCount() {
    return main.sessionCount();
  }

  @Override
  public void onNotedStatement(Consumer<PastStatement> listener) {
    opened().onNotedStatement(listener);
  }

  @Override
  public boolean hasTimedWork() {
    return opened().hasTimedWork();
  }

  @Override
  public List<String> pendingMigrations() {
    return use(current -> current.database().pendingMigrations());
  }

  /** Does nothing: it closes with the main database. */
  @Override
  public void close() {}
}
