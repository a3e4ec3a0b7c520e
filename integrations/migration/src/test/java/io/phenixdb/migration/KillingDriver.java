package io.phenixdb.migration;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Kills a step without a process of its own. From some JDBC call on, nothing that the step does
 * reaches a database, and its connections are closed. Threads outside of such a step use the usual
 * drivers.
 */
final class KillingDriver {
  private static final InheritableThreadLocal<KillingDriver> CURRENT =
      new InheritableThreadLocal<>();
  private static final List<Driver> DRIVERS = DriverManager.drivers().toList();

  static {
    try {
      // Drivers are asked in the order of their registration.
      for (Driver driver : DRIVERS) {
        DriverManager.deregisterDriver(driver);
      }
      DriverManager.registerDriver(
          (Driver)
              Proxy.newProxyInstance(
                  KillingDriver.class.getClassLoader(),
                  new Class<?>[] {Driver.class},
                  (_, method, arguments) ->
                      switch (method.getName()) {
                        case "connect" ->
                            CURRENT.get() == null
                                ? null
                                : CURRENT
                                    .get()
                                    .connect((String) arguments[0], (Properties) arguments[1]);
                        case "acceptsURL" -> false;
                        default -> method.invoke(DRIVERS.getFirst(), arguments);
                      }));
      for (Driver driver : DRIVERS) {
        DriverManager.registerDriver(driver);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private final AtomicInteger callsLeft;
  private final Queue<Connection> connections = new ConcurrentLinkedQueue<>();

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  private KillingDriver(int calls) {
    this.callsLeft = new AtomicInteger(calls);
  }

  /** Runs a step, and returns whether it was killed before it ended. */
  static boolean run(int calls, Runnable step) throws SQLException {
    KillingDriver driver = new KillingDriver(calls);
    CURRENT.set(driver);
    try {
      step.run();
      return false;
    } catch (Killed _) {
      return true;
    } finally {
      CURRENT.remove();
      for (Connection connection : driver.connections) {
        connection.close();
      }
    }
  }

  private Object connect(String url, Properties properties) throws SQLException {
    if (url.contains(":mem")) {
      return null;
    }
    Connection connection = DriverManager.getDriver(url).connect(url, properties);
    connections.add(connection);
    return guarded(Connection.class, connection);
  }

  private Object guarded(Class<?> type, Object real) {
    return Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {type},
        (_, method, arguments) -> {
          boolean acts =
              method.getName().startsWith("execute") || method.getName().endsWith("ommit");
          if (acts && callsLeft.decrementAndGet() < 0) {
            throw new Killed();
          }
          try {
            Object result = method.invoke(real, arguments);
            return result instanceof Statement ? guarded(method.getReturnType(), result) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }
}
