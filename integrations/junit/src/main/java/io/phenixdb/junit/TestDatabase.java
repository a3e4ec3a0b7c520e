package io.phenixdb.junit;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A database with a random name that is dropped when it is closed. Its connections are not pooled.
 * Thread-safe.
 */
public final class TestDatabase implements DataSource, AutoCloseable {
  /** The URL of a server in the memory of this JVM. */
  public static final String IN_MEMORY = "jdbc:phenix:mem:phenix-junit";

  private final String mainUrl;
  private final String name = "test_" + UUID.randomUUID().toString().replace("-", "");

  /** A connection to the main database, which would otherwise close with the last test's. */
  private final Connection main;

  private final AtomicBoolean closed = new AtomicBoolean();

  private TestDatabase(String mainUrl, @Nullable String template) throws SQLException {
    this.mainUrl = mainUrl;
    this.main = DriverManager.getConnection(mainUrl);
    try (Statement statement = main.createStatement()) {
      statement.execute(
          "CREATE DATABASE " + name + (template == null ? "" : " TEMPLATE " + template));
    } catch (SQLException | RuntimeException e) {
      main.close();
      throw e;
    }
  }

  /**
   * Creates an empty database. The caller closes it.
   *
   * @param url of the main database of a PhenixDB server, directory or {@code mem:NAME}, which is
   *     not changed; its properties apply to all connections
   * @throws SQLException 22023 if the URL cannot be extended by the property {@code database}
   */
  public static TestDatabase create(String url) throws SQLException {
    if (!url.matches("jdbc:(postgresql:/)?phenix:.+") || url.matches("(?i).*[;?&]database=.*")) {
      throw new SQLException(
          "tests need a URL of PhenixDB's driver without the property database", "22023");
    }
    return new TestDatabase(url, null);
  }

  /** Creates a database with what is committed in this one. The caller closes it. */
  public TestDatabase branch() throws SQLException {
    return new TestDatabase(mainUrl, name);
  }

  /** The JDBC URL of this database. */
  public String url() {
    boolean served = mainUrl.matches("jdbc:(postgresql:/)?phenix://.*");
    String separator = !served ? ";" : mainUrl.contains("?") ? "&" : "?";
    return mainUrl + separator + "database=" + name;
  }

  @Override
  public Connection getConnection() throws SQLException {
    return DriverManager.getConnection(url());
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return DriverManager.getConnection(url(), user, password);
  }

  /** Ends the sessions of the database and drops it. Its branches stay. */
  @Override
  public void close() throws SQLException {
    if (closed.compareAndSet(false, true)) {
      try (main;
          Statement statement = main.createStatement()) {
        statement.execute("DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
      }
    }
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  /** Has no effect, because the driver writes no such log. */
  @Override
  public void setLogWriter(@Nullable PrintWriter writer) {}

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  /** Has no effect; the URL's {@code connectTimeout} applies. */
  @Override
  public void setLoginTimeout(int seconds) {}

  @Override
  public Logger getParentLogger() {
    return Logger.getLogger("io.phenixdb");
  }

  @Override
  public <T> T unwrap(Class<T> wanted) throws SQLException {
    if (!isWrapperFor(wanted)) {
      throw new SQLException("a test database is no " + wanted.getName(), "22023");
    }
    return wanted.cast(this);
  }

  @Override
  public boolean isWrapperFor(Class<?> wanted) {
    return wanted.isInstance(this);
  }
}
