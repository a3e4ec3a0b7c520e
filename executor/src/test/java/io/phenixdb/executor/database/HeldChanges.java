package io.phenixdb.executor.database;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A database whose schema changes can be held in the middle of their work on rows. */
final class HeldChanges implements AutoCloseable {
  private final Database database;
  private volatile SchemaChange.Watcher hook = SchemaChange.Watcher.NONE;

  HeldChanges(DatabaseOptions options) {
    StorageEngine engine = DatabaseFiles.open(options.storage());
    database = EmbeddedDatabase.over(proxy(StorageEngine.class, engine), options);
  }

  private <T> T proxy(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> call(target, method, arguments)));
  }

  private @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("beginSchemaChange")
        && arguments[0] instanceof SchemaChange.Watcher own) {
      arguments[0] =
          (SchemaChange.Watcher)
              (rows, total) -> {
                hook.progress(rows, total);
                own.progress(rows, total);
              };
    }
    try {
      Object result = method.invoke(target, arguments);
      return result instanceof Transaction transaction
          ? proxy(Transaction.class, transaction)
          : result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  Database database() {
    return database;
  }

  /**
   * Has another thread act when the next change has read a share of the rows that it expects.
   *
   * @return completes when it has acted
   */
  CompletableFuture<Void> at(double share, Runnable action) {
    CompletableFuture<Void> acted = new CompletableFuture<>();
    hook =
        (rows, total) -> {
          if (rows >= share * total) {
            hook = SchemaChange.Watcher.NONE;
            CompletableFuture.runAsync(action, Thread.ofPlatform()::start).join();
            acted.complete(null);
          }
        };
    return acted;
  }

  /** Runs statements in a new session, which fails if it has to wait for a lock. */
  void write(String statements) {
    try (Session other = database.connect("me")) {
      Sessions.run(other, "SET lock_timeout = 1");
      for (String sql : statements.split("; ", -1)) {
        Sessions.run(other, sql);
      }
    }
  }

  @Override
  public void close() {
    database.close();
  }
}
