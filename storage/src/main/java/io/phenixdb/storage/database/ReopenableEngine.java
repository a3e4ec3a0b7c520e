package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One engine for those who use it, behind which one open database takes the place of another.
 * Transactions of the old one end with 40001; what is asked in between waits for the new one. It is
 * a proxy, so that no method of an engine can be forgotten here. Thread-safe; one thread exchanges.
 */
final class ReopenableEngine implements InvocationHandler {
  private static final long PATIENCE_SECONDS = 30;
  private static final long LOOK_NANOS = 5_000_000;

  /** Methods that tell an engine of something for as long as it is open. */
  private static final Set<String> LASTING =
      Set.of("whenLeading", "policiesAreAppliedBy", "answerCalls", "retentionAppliesRules");

  private final List<Call> lasting = new CopyOnWriteArrayList<>();
  private final EngineSettings settings;
  private final Runnable closing;
  private volatile Opening current;

  private record Call(Method method, Object @Nullable [] arguments) {
    @Nullable Object on(Object target) throws Throwable {
      try {
        return method.invoke(target, arguments);
      } catch (InvocationTargetException e) {
        throw e.getTargetException();
      }
    }
  }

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
   * @param closing called when it is closed; returns once nobody exchanges any more
   */
  ReopenableEngine(StorageDatabase first, Runnable closing) {
    this.current = new Opening(first);
    this.closing = closing;
    this.settings =
        proxy(
            EngineSettings.class,
            (proxy, method, arguments) -> new Call(method, arguments).on(database().settings()));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** What users of the engine are given. */
  StorageEngine engine() {
    return proxy(StorageEngine.class, this);
  }

  /** The one that is open, or was last. */
  StorageDatabase database() {
    return current.database;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Call call = new Call(method, arguments);
    String name = method.getName();
    if (method.getDeclaringClass() == Object.class) {
      return name.equals("equals") ? arguments != null && proxy == arguments[0] : call.on(this);
    } else if (name.equals("settings")) {
      return settings;
    } else if (name.equals("close")) {
      close();
      return null;
    } else if (LASTING.contains(name)) {
      synchronized (this) {
        lasting.add(call);
        return current.retired ? null : call.on(database());
      }
    }
    return forward(call);
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable Object forward(Call call) throws Throwable {
    while (true) {
      Opening opening = current;
      opening.calls.incrementAndGet();
      try {
        return call.on(opening.database);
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

  /** Closes the database, for another one to take its place; nothing works on its files then. */
  void retire() {
    Opening old = current;
    synchronized (this) {
      if (old.retired) {
        return;
      }
      old.retired = true;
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
    for (Call call : lasting) {
      try {
        call.on(next);
      } catch (Throwable e) {
        throw new IllegalStateException("the engine before took " + call.method(), e);
      }
    }
  }

  private void close() {
    closing.run();
    current.over.complete(null);
    database().close();
  }
}
