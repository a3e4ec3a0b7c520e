package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.UrlSecrets;
import io.phenixdb.storage.error.SqlState;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of one pool, with the settings that pushdown and the conversion of values
 * rely on. Its exceptions hold no credentials, so the pool may log them. Thread-safe.
 */
final class Connector implements DataSource {
  private static final int H2_SNAPSHOT_ISOLATION = 6;

  /** How long a pool that closes waits for an attempt to connect. */
  private static final int CLOSE_WAIT_SECONDS = 2;

  /** SQLITE_OPEN_READWRITE and SQLITE_OPEN_URI: a file that does not exist is not created. */
  private static final int SQLITE_OPEN_EXISTING = 0x42;

  private final ForeignLogin login;
  private final SourceErrors errors;
  private final int timeoutSeconds;
  private volatile @Nullable Failure lastFailure;

  private record Failure(String message, long nanos) {}

  Connector(ForeignLogin login, SourceErrors errors, int timeoutSeconds) {
    this.login = login;
    this.errors = errors;
    this.timeoutSeconds = timeoutSeconds;
  }

  /** Why the latest attempt failed, if it did so after a {@link System#nanoTime}; else null. */
  @Nullable String failureSince(long nanos) {
    Failure failure = lastFailure;
    return failure != null && failure.nanos() - nanos >= 0 ? failure.message() : null;
  }

  @Override
  public Connection getConnection() throws SQLException {
    try {
      Connection connection = open();
      lastFailure = null;
      return connection;
    } catch (SQLException | RuntimeException e) {
      String message = errors.message(e);
      lastFailure = new Failure(message, System.nanoTime());
      throw new SQLException(message, SqlState.CONNECTION_FAILURE.code());
    }
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("the user mapping has the credentials");
  }

  private Connection open() throws SQLException {
    Properties properties = new Properties();
    properties.putAll(driverSettings());
    String url = login.server().url();
    if (login.dialect() == SourceDialect.POSTGRESQL) {
      // Its driver logs a URL that it cannot parse.
      UrlSecrets parts = UrlSecrets.of(url);
      parts
          .secrets()
          .forEach(each -> properties.put(each.getKey(), SourceErrors.decoded(each.getValue())));
      url = parts.publicUrl();
    }
    if (login.mapping() instanceof ForeignServer.UserMapping mapping) {
      properties.putAll(mapping.options());
    }
    Connection connection = driver(UrlSecrets.of(url).publicUrl()).connect(url, properties);
    try {
      configure(connection);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** All drivers are shown the URL, and some log it. */
  private static Driver driver(String url) throws SQLException {
    try {
      return DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new SQLException(
          "no JDBC driver accepts "
              + url
              + "; check the URL, and put the driver's jar into extensions/ or on the class path",
          e);
    }
  }

  private Map<String, String> driverSettings() {
    return switch (login.dialect()) {
      case POSTGRESQL ->
          Map.of(
              "ApplicationName",
              "PhenixDB foreign table",
              "binaryTransfer",
              "false",
              "reWriteBatchedInserts",
              "true",
              "tcpKeepAlive",
              "true",
              "loginTimeout",
              String.valueOf(timeoutSeconds));
      case MYSQL ->
          Map.of(
              "tinyInt1isBit",
              "false",
              "allowLocalInfile",
              "false",
              "useBulkStmts",
              "false",
              "connectTimeout",
              String.valueOf(TimeUnit.SECONDS.toMillis(timeoutSeconds)));
      case SQLITE ->
          Map.of("open_mode", String.valueOf(SQLITE_OPEN_EXISTING), "foreign_keys", "true");
      case H2, PHENIXDB, OTHER -> Map.of();
    };
  }

  private void configure(Connection connection) throws SQLException {
    List<String> settings =
        switch (login.dialect()) {
          case POSTGRESQL ->
              List.of(
                  "SET TimeZone = 'UTC'",
                  "SET IntervalStyle = 'postgres'",
                  "SET extra_float_digits = 3",
                  "SET bytea_output = 'hex'");
          case MYSQL ->
              List.of(
                  "SET time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO', max_sort_length = 1024, sql_select_limit = 18446744073709551615, sql_auto_is_null = 0");
          case H2, PHENIXDB -> List.of("SET TIME ZONE 'UTC'");
          case SQLITE, OTHER -> List.of();
        };
    try (Statement statement = connection.createStatement()) {
      for (String setting : settings) {
        statement.execute(setting);
      }
    }
    if (login.dialect() == SourceDialect.H2) {
      connection.setTransactionIsolation(H2_SNAPSHOT_ISOLATION);
    } else if (connection
        .getMetaData()
        .supportsTransactionIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ)) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    }
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  @Override
  public void setLogWriter(PrintWriter writer) {
    // Nothing is logged here.
  }

  @Override
  public void setLoginTimeout(int seconds) {
    // The server's option connect_timeout decides.
  }

  @Override
  public int getLoginTimeout() {
    return CLOSE_WAIT_SECONDS;
  }

  @Override
  public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    throw new SQLException("it wraps nothing");
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }
}
