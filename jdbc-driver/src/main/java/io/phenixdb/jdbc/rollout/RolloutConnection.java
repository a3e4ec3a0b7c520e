package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The application's {@link Connection}. Methods that routing does not need go to the primary. */
final class RolloutConnection implements InvocationHandler {
  private final Rollout rollout;
  private final Router router;
  private final Connection proxy;
  private final AtomicBoolean closed = new AtomicBoolean();

  RolloutConnection(Rollout rollout, Router router) {
    this.rollout = rollout;
    this.router = router;
    this.proxy = Call.proxy(Connection.class, this);
  }

  Connection proxy() {
    return proxy;
  }

  boolean isClosed() {
    return closed.get();
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] args)
      throws SQLException {
    Call call = new Call(method, args);
    if (call.concerns(self)) {
      return call.onProxy(self);
    }
    return switch (call.name()) {
      case "close", "abort" -> {
        close(call);
        yield null;
      }
      case "isClosed" -> {
        Connection primary = router.primary().current();
        yield isClosed() || (primary != null && primary.isClosed());
      }
      case "isValid" -> !isClosed() && isValid(call);
      default -> {
        if (isClosed()) {
          throw SqlErrors.closed("connection");
        }
        router.refresh();
        yield whileOpen(call);
      }
    };
  }

  private @Nullable Object whileOpen(Call call) throws SQLException {
    switch (call.name()) {
      case "createStatement", "prepareStatement", "prepareCall" -> {
        RolloutStatement statement = new RolloutStatement(this, rollout, router, call);
        return statement.proxy();
      }
      case "setAutoCommit" -> router.setAutoCommit(call.argument(0, Boolean.class));
      case "commit" -> router.end(true, () -> call.on(router.primaryConnection()));
      case "rollback" -> {
        if (call.argumentCount() > 0) {
          return router.savepoint(call);
        }
        router.end(false, () -> call.on(router.primaryConnection()));
      }
      case "setSavepoint", "releaseSavepoint" -> {
        return router.savepoint(call);
      }
      case "setSchema", "setCatalog", "setReadOnly", "setTransactionIsolation" ->
          changeSession(call);
      case "getMetaData" -> {
        return metaData(router.primaryConnection().getMetaData());
      }
      case "unwrap", "isWrapperFor" -> {
        if (call.argument(0) == RolloutMXBean.class) {
          return call.name().equals("unwrap") ? rollout : true;
        }
        if (call.name().equals("unwrap")) {
          router.pin();
        }
        return call.on(router.primaryConnection());
      }
      default -> {
        return call.on(router.primaryConnection());
      }
    }
    return null;
  }

  private void changeSession(Call call) throws SQLException {
    call.on(router.primaryConnection());
    router.changeSession(new SessionSetting(call.name(), call::on), false);
    if (call.name().equals("setReadOnly")) {
      router.setReadOnly(call.argument(0, Boolean.class));
    } else if (call.name().equals("setTransactionIsolation")) {
      router.setIsolation(call.argument(0, Integer.class));
    }
  }

  private boolean isValid(Call call) throws SQLException {
    router.refresh();
    Connection primary;
    try {
      primary = router.primary().connection();
    } catch (SQLException e) {
      return false;
    }
    return router.hasUsableSession() && primary.isValid(call.argument(0, Integer.class));
  }

  /** The primary's metadata, which must not hand out the primary's connection. */
  private DatabaseMetaData metaData(DatabaseMetaData primary) {
    return Call.proxy(
        DatabaseMetaData.class,
        (self, method, args) -> {
          Call call = new Call(method, args);
          if (call.concerns(self)) {
            return call.onProxy(self);
          }
          return call.name().equals("getConnection") ? proxy : call.on(primary);
        });
  }

  private void close(Call call) throws SQLException {
    boolean aborts = call.name().equals("abort");
    Executor executor = aborts ? call.argument(0, Executor.class) : Runnable::run;
    if (closed.compareAndSet(false, true)) {
      try {
        if (aborts) {
          router.abort(call);
        }
      } finally {
        executor.execute(router::close);
      }
    }
  }
}
