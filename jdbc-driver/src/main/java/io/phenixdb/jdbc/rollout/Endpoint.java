package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * One of the two databases.
 *
 * @param name {@code old} or {@code new}
 * @param properties what its driver is given, including the credentials
 */
record Endpoint(String name, String url, Map<String, String> properties) {
  Endpoint {
    properties = Map.copyOf(properties);
  }

  /** Finds the driver. The error omits the URL, which may contain a password. */
  Driver driver() throws SQLException {
    try {
      return DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw SqlErrors.of(
          "08001", "no JDBC driver on the class path accepts the URL of the " + this);
    }
  }

  Connection connect() throws SQLException {
    Properties info = new Properties();
    info.putAll(properties);
    Connection connection = driver().connect(url, info);
    if (connection == null) {
      throw SqlErrors.of("08001", "the JDBC driver refuses the URL of the " + this);
    }
    return connection;
  }

  /** Connects in another thread, so that an unresponsive host delays the caller only so long. */
  Connection connect(int timeoutMillis) throws SQLException {
    CompletableFuture<Connection> result = new CompletableFuture<>();
    Thread thread = new Thread(() -> connectInto(result), "phenix-rollout-connect");
    thread.setDaemon(true);
    thread.start();
    try {
      return result.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof SQLException refusal
          ? refusal
          : SqlErrors.of(
              "08001", "no connection to the " + this + " within " + timeoutMillis + " ms", e);
    }
  }

  private void connectInto(CompletableFuture<Connection> result) {
    try {
      Connection connection = connect();
      if (!result.complete(connection)) {
        connection.close();
      }
    } catch (SQLException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** Removes the URL and the passwords from a driver's message. */
  String redact(String message) {
    String redacted = message.replace(url, "<URL>");
    for (Map.Entry<String, String> property : properties.entrySet()) {
      if (property.getKey().toLowerCase(Locale.ROOT).contains("password")
          && !property.getValue().isEmpty()) {
        redacted = redacted.replace(property.getValue(), "***");
      }
    }
    int assignment = redacted.toLowerCase(Locale.ROOT).indexOf("password=");
    return assignment < 0 ? redacted : redacted.substring(0, assignment) + "password=***";
  }

  @Override
  public String toString() {
    return name + " database";
  }
}
