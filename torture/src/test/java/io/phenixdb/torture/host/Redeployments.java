package io.phenixdb.torture.host;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Deploys an application twice, each time in a class loader of its own and on the same thread, as a
 * servlet container does. Prints "collected" once both loaders are gone.
 */
public final class Redeployments implements Consumer<String> {
  private static final long POLL_NANOS = 500_000_000;

  static void main(String[] arguments) throws Exception {
    List<WeakReference<ClassLoader>> loaders = List.of(deploy(arguments[0]), deploy(arguments[0]));
    while (!loaders.stream().allMatch(loader -> loader.refersTo(null))) {
      LockSupport.parkNanos(POLL_NANOS);
      System.gc();
    }
    System.out.println("collected");
  }

  @SuppressWarnings("unchecked")
  private static WeakReference<ClassLoader> deploy(String url) throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      ((Consumer<String>)
              loader.loadClass(Redeployments.class.getName()).getConstructor().newInstance())
          .accept(url);
      Thread.currentThread().setContextClassLoader(null);
      return new WeakReference<>(loader);
    }
  }

  /** The application. */
  @Override
  public void accept(String url) {
    try {
      Class.forName("io.phenixdb.jdbc.PhenixDriver");
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE IF NOT EXISTS t (id SERIAL PRIMARY KEY, s VARCHAR, j JSONB)");
        statement.execute("INSERT INTO t (s, j) VALUES ('a', '{\"k\": 1}')");
        statement.execute("ALTER TABLE t SET TIER COLD");
        statement.execute("SELECT count(*) FROM t a JOIN t b ON a.s = b.s WHERE a.j ->> 'k' = '1'");
      }
      for (Driver driver : DriverManager.drivers().toList()) {
        DriverManager.deregisterDriver(driver);
      }
    } catch (SQLException | ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
