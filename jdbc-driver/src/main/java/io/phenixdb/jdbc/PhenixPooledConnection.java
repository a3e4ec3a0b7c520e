package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.PooledConnection;
import javax.sql.StatementEventListener;
import org.jspecify.annotations.Nullable;

/**
 * A connection that a pool keeps. It has one logical connection at a time. Closing that rolls back
 * a local transaction, notifies the pool and leaves the physical connection open. A pool's
 * listeners may be called from any thread; the rest is for one thread at a time.
 */
sealed class PhenixPooledConnection implements PooledConnection permits PhenixXAConnection {
  private final PhenixConnection physical;
  private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
  private @Nullable Handle handle;

  PhenixPooledConnection(PhenixConnection physical) {
    this.physical = physical;
  }

  @Override
  public Connection getConnection() throws SQLException {
    if (physical.isClosed()) {
      throw SqlErrors.closed("connection");
    }
    Handle before = handle;
    if (before != null) {
      before.release();
    }
    Handle fresh = new Handle();
    handle = fresh;
    return (Connection)
        Proxy.newProxyInstance(
            PhenixPooledConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            fresh::invoke);
  }

  @Override
  public void close() throws SQLException {
    handle = null;
    physical.close();
  }

  @Override
  public void addConnectionEventListener(ConnectionEventListener listener) {
    listeners.add(listener);
  }

  @Override
  public void removeConnectionEventListener(ConnectionEventListener listener) {
    listeners.remove(listener);
  }

  /** Statements are not pooled: there is nothing to tell. */
  @Override
  public void addStatementEventListener(StatementEventListener listener) {}

  @Override
  public void removeStatementEventListener(StatementEventListener listener) {}

  /** Tells the pool of an error that has ended the connection. */
  final void reportIfLost(SQLException failure) {
    if (failure.getSQLState() != null && failure.getSQLState().startsWith("08")) {
      ConnectionEvent event = new ConnectionEvent(this, failure);
      listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }
  }

  /** What the application holds. */
  private final class Handle {
    private boolean closed;

    /** Ends the handle; false when it had ended. */
    boolean release() throws SQLException {
      if (closed) {
        return false;
      }
      closed = true;
      physical.endRequest();
      if (!physical.isClosed() && !physical.isInBranch() && !physical.getAutoCommit()) {
        physical.rollback();
        physical.setAutoCommit(true);
      }
      return true;
    }

    @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      switch (method.getName()) {
        case "close" -> {
          if (release()) {
            ConnectionEvent event = new ConnectionEvent(PhenixPooledConnection.this);
            listeners.forEach(listener -> listener.connectionClosed(event));
          }
          return null;
        }
        case "isClosed" -> {
          return closed || physical.isClosed();
        }
        case "equals" -> {
          return arguments != null && proxy == arguments[0];
        }
        case "hashCode" -> {
          return System.identityHashCode(proxy);
        }
        default -> {
          return call(method, arguments);
        }
      }
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
      if (closed && method.getDeclaringClass() == Connection.class) {
        throw SqlErrors.closed("connection");
      }
      try {
        return method.invoke(physical, arguments);
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof SQLException failure) {
          reportIfLost(failure);
        }
        throw e.getCause();
      }
    }
  }
}
