package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;

/** A database behind a PostgreSQL port. Each call has a connection of its own. */
record Endpoint(String url) {
  private static final long POLL_NANOS = 50_000_000;

  static Endpoint of(int port, String database, String user) {
    return new Endpoint(
        "jdbc:postgresql://127.0.0.1:%s/%s?user=%s".formatted(port, database, user));
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  Connection connectForReplication() throws SQLException {
    return DriverManager.getConnection(
        url + "&replication=database&preferQueryMode=simple&assumeMinServerVersion=9.4");
  }

  /** Runs each text as one transaction. */
  void run(String... texts) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url + "&preferQueryMode=simple")) {
      for (String sql : texts) {
        var _ = rows(connection, sql);
      }
    }
  }

  /** The rows of a query, with | between their values. */
  List<String> rows(String sql) throws SQLException {
    try (Connection connection = connect()) {
      return rows(connection, sql);
    }
  }

  String value(String sql) throws SQLException {
    return rows(sql).getFirst();
  }

  /** The SQLSTATE with which a statement fails. */
  String refusal(String sql) {
    return assertThrows(SQLException.class, () -> run(sql)).getSQLState();
  }

  /** Waits until a condition in SQL is true. */
  void await(String condition) throws SQLException {
    try (Connection connection = connect()) {
      while (!rows(connection, "SELECT " + condition).equals(List.of("t"))) {
        pause();
      }
    }
  }

  /** Lets others use the processor between two attempts. */
  static void pause() {
    LockSupport.parkNanos(POLL_NANOS);
    assertFalse(Thread.currentThread().isInterrupted(), "the test has timed out");
  }

  static List<String> rows(Connection connection, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet result = statement.getResultSet();
        while (result.next()) {
          StringJoiner row = new StringJoiner("|");
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(result.getString(i));
          }
          rows.add(row.toString());
        }
      }
    }
    return rows;
  }
}
