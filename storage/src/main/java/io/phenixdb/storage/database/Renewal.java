package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.util.Objects;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a machine back into its cluster when it cannot follow the shared log any more: its disk
 * was full, a file is damaged, or it was away for too long.
 *
 * <ol>
 *   <li>The node leaves the Raft group, so it cannot lead or vote. Queries continue.
 *   <li>{@link NodeRecovery#renew} waits for disk space, and copies the database if necessary.
 *   <li>The database is closed and opened again, under its sessions: {@link ReopenableEngine}.
 * </ol>
 *
 * <p>A failure that needs a newer release (0A000) stops after the first step. Thread-safe.
 */
final class Renewal {
  private static final Logger LOGGER = LoggerFactory.getLogger(Renewal.class);

  private static final long LOOK_MILLIS = 200;

  /** What fails again soon is tried after ever longer pauses. */
  private static final long MIN_PAUSE_MILLIS = 500;

  private static final long MAX_PAUSE_MILLIS = 16_000;

  private final Function<SharedLog, StorageDatabase> opener;
  private final ReopenableEngine engine;
  private final Thread thread;

  /** Guards {@code closed}, and is held by steps that must not be interrupted. */
  private final Object step = new Object();

  private boolean closed;

  // Confined to the thread.
  private NodeRecovery recovery;
  private long pauseMillis;

  private Renewal(Function<SharedLog, StorageDatabase> opener, SharedLog log) {
    this.opener = opener;
    this.recovery = Objects.requireNonNull(log.recovery());
    this.engine = new ReopenableEngine(openFirst(log), this::stop);
    this.thread = Thread.ofPlatform().daemon().name("phenix-renewal").unstarted(this::run);
  }

  /**
   * Opens a database that is renewed from now on. The caller closes it.
   *
   * @param opener opens it with a log
   */
  static StorageEngine open(SharedLog log, Function<SharedLog, StorageDatabase> opener) {
    Renewal renewal = new Renewal(opener, log);
    renewal.thread.start();
    return renewal.engine;
  }

  private StorageDatabase openFirst(SharedLog log) {
    try {
      return open(log);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      LOGGER.warn("this node asks the others for a copy of the database: {}", e.getMessage());
      return open(recovery.renew(e, () -> {}));
    }
  }

  private StorageDatabase open(SharedLog log) {
    try {
      StorageDatabase opened = opener.apply(log);
      recovery = Objects.requireNonNull(log.recovery());
      return opened;
    } catch (RuntimeException | Error e) {
      log.close();
      throw e;
    }
  }

  private void run() {
    try {
      boolean renewed = true;
      while (renewed) {
        DatabaseException why = awaitStandstill();
        LOGGER.error("this node cannot follow the cluster, and only reads: {}", why.getMessage());
        uninterrupted(this::leave);
        renewed = renew(why);
      }
      LOGGER.error("this node stays out of the cluster until it is started with a newer release");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The engine is being closed.
    }
  }

  private DatabaseException awaitStandstill() throws InterruptedException {
    for (long waited = 0; ; waited += LOOK_MILLIS) {
      recovery.examine();
      DatabaseException broken = engine.database().cluster().broken();
      if (broken != null) {
        recovery.halt(broken);
      }
      DatabaseException why = recovery.health().standstill();
      if (why != null) {
        pauseMillis = waited > pauseMillis + MAX_PAUSE_MILLIS ? 0 : pauseMillis;
        return why;
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  private void leave() {
    try {
      engine.database().cluster().leave();
    } catch (DatabaseException e) {
      LOGGER.warn("{}", e.getMessage());
    }
  }

  /** Tries until the machine takes part again; false when it never will. */
  private boolean renew(DatabaseException first) throws InterruptedException {
    DatabaseException why = first;
    while (why.state() != SqlState.FEATURE_NOT_SUPPORTED) {
      Thread.sleep(pauseMillis);
      pauseMillis = Math.clamp(2 * pauseMillis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      try {
        reopen(recovery.renew(why, this::release));
        LOGGER.info("this node takes part again");
        return true;
      } catch (RuntimeException | Error e) {
        uninterrupted(() -> LOGGER.warn("this node cannot take part yet: {}", e.toString()));
        why = e instanceof DatabaseException known ? known : why;
      }
    }
    return false;
  }

  private void release() {
    synchronized (step) {
      if (closed) {
        throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
      }
      engine.retire();
    }
  }

  private void reopen(SharedLog log) throws InterruptedException {
    try {
      uninterrupted(() -> engine.replace(open(log)));
    } catch (InterruptedException e) {
      log.close();
      throw e;
    }
  }

  private void uninterrupted(Runnable action) throws InterruptedException {
    synchronized (step) {
      if (closed) {
        boolean unused = Thread.interrupted();
        throw new InterruptedException();
      }
      action.run();
    }
  }

  private void stop() {
    synchronized (step) {
      closed = true;
      thread.interrupt();
    }
    Scheduler.join(thread);
  }
}
