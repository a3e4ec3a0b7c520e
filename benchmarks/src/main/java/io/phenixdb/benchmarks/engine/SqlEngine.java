package io.phenixdb.benchmarks.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * A database as JDBC reaches it.
 *
 * @param name as tables show it
 * @param url for the driver
 * @param settings statements that each new connection runs
 * @param ending shuts down a database that stays open after its last connection
 */
public record SqlEngine(String name, String url, List<String> settings, Ending ending) {
  public SqlEngine {
    settings = List.copyOf(settings);
  }

  /** A database that goes with its last connection, or that files hold. */
  public SqlEngine(String name, String url, List<String> settings) {
    this(name, url, settings, () -> {});
  }

  /** Gives a database up. */
  @FunctionalInterface
  public interface Ending {
    void run() throws SQLException;
  }

  /** A new connection with the settings; the caller closes it. */
  public Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    try {
      execute(connection, settings.toArray(String[]::new));
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** Runs statements whose results do not matter. */
  public static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Gives the database up once its connections are closed. */
  public void end() throws SQLException {
    ending.run();
  }
}
