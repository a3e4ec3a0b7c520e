package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An engine whose database can be closed and replaced while sessions use it. Transactions of the
 * old database get a second to finish and then fail with 40001, and calls made in between wait for
 * the new one. Thread-safe; only one thread replaces the database.
 */
final class ReopenableEngine extends ForwardingEngine {
  private static final long PATIENCE_SECONDS = 30;
  private static final long LOOK_NANOS = 5_000_000;
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final List<Consumer<StorageEngine>> registrations = new ArrayList<>();
  private final EngineSettings settings;
  private final Runnable closing;
  private volatile Opening current;

  /** A database for as long as it is open. */
  private static final class Opening {
    final StorageDatabase database;
    final AtomicInteger calls = new AtomicInteger();

    /** Completed when another one has taken its place, or none will. */
    final CompletableFuture<Void> over = new CompletableFuture<>();

    /** Whether it refuses what is asked, because it is about to be replaced. */
    volatile boolean retired;

    Opening(StorageDatabase database) {
      this.database = database;
    }
  }

  /**
   * An engine that begins with a database.
   *
   * @param closing called when it is closed; returns once no exchange is running
   */
  ReopenableEngine(StorageDatabase first, Runnable closing) {
    this.current = new Opening(first);
    this.closing = closing;
    this.settings = new ForwardingSettings(() -> database().settings());
  }

  /** The one that is open, or was last. */
  StorageDatabase database() {
    return current.database;
  }

  @Override
  public EngineSettings settings() {
    return settings;
  }

  @Override
  synchronized void register(Consumer<StorageEngine> registration) {
    registrations.add(registration);
    if (!current.retired) {
      registration.accept(database());
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  <T extends @Nullable Object> T call(Function<StorageEngine, T> call) {
    while (true) {
      Opening opening = current;
      opening.calls.incrementAndGet();
      try {
        return call.apply(opening.database.facade());
      } catch (DatabaseException e) {
        if (!opening.retired || e.state() != SqlState.SERIALIZATION_FAILURE) {
          throw e;
        }
      } finally {
        opening.calls.decrementAndGet();
      }
      opening.over.copy().completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
      if (current == opening) {
        throw new DatabaseException(
            SqlState.SHUTTING_DOWN,
            "this node has no database open at the moment, its log says why; connect to another one");
      }
    }
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    return call(engine -> {
      if (current.retired) {
        throw new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "this node is reopening its database; run the transaction again");
      }
      return engine.begin(isolation, readOnly);
    });
  }

  /** Closes the database, for another one to take its place; nothing works on its files then. */
  void retire() {
    Opening old = current;
    synchronized (this) {
      if (old.retired) {
        return;
      }
      old.retired = true;
    }
    long end = System.nanoTime() + GRACE_NANOS;
    while ((old.calls.get() > 0 || old.database.state().snapshots().size() > 0)
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(LOOK_NANOS);
    }
    old.database.retire();
    while (old.calls.get() > 0) {
      LockSupport.parkNanos(LOOK_NANOS);
    }
    old.database.close();
  }

  /** Puts a database in the place of the retired one. */
  synchronized void replace(StorageDatabase next) {
    Opening old = current;
    current = new Opening(next);
    old.over.complete(null);
    registrations.forEach(registration -> registration.accept(next));
  }

  @Override
  public void close() {
    closing.run();
    current.over.complete(null);
    database().close();
  }
}
