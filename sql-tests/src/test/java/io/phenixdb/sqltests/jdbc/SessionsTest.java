package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sessions that others see and end, and statements that change them. */
class SessionsTest extends BothUrls {
  @Override
  List<String> schema() {
    return List.of(
        "CREATE SEQUENCE counter",
        "CREATE TABLE job (id INT PRIMARY KEY)",
        "INSERT INTO job VALUES (1)");
  }

  private static String one(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getString(1) : "no row";
    }
  }

  private static void assertEnded(Connection connection, String reason) throws SQLException {
    assertFalse(connection.isValid(10));
    SQLException e = assertThrows(SQLException.class, () -> one(connection, "SELECT 1"));
    assertEquals("08003", e.getSQLState());
    assertTrue(e.getMessage().contains(reason), e.getMessage());
  }

  private static void awaitFreeJob(Connection connection) throws SQLException {
    while (one(connection, "SELECT id FROM job FOR UPDATE SKIP LOCKED").equals("no row")) {
      Thread.onSpinWait();
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void whatAQueryChangesDoesNotDependOnWhoReadsItsRows(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("SELECT setval('counter', 100)");
      assertEquals("101", one(connection, "SELECT nextval('counter')"));
      try (Statement unread = connection.createStatement()) {
        unread.executeQuery("SELECT nextval('counter') FROM generate_series(1, 20000)");
        assertEquals("20102", one(connection, "SELECT nextval('counter')"));
      }
      assertEquals("20103", one(connection, "SELECT nextval('counter')"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aSessionWhoseTransactionIdlesForTooLongIsEnded(String url) throws SQLException {
    try (Connection idle = DriverManager.getConnection(url);
        Connection other = DriverManager.getConnection(url)) {
      one(idle, "SELECT 1");
      run(idle, "SET idle_in_transaction_session_timeout = '50ms'");
      idle.setAutoCommit(false);
      assertEquals("1", one(idle, "SELECT id FROM job FOR UPDATE"));
      awaitFreeJob(other);
      assertEnded(idle, "idle_in_transaction_session_timeout");
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void oneSessionMayEndAnother(String url) throws SQLException {
    try (Connection worker = DriverManager.getConnection(url);
        Connection other = DriverManager.getConnection(url)) {
      worker.setAutoCommit(false);
      String id = one(worker, "SELECT pg_backend_pid()");
      String started = "SELECT transaction_started_at FROM sys.sessions WHERE session_id = " + id;
      worker.commit();
      assertEquals(null, one(other, started));
      assertEquals("1", one(worker, "SELECT id FROM job FOR UPDATE"));
      assertTrue(one(other, started) != null);
      assertEquals("t", one(other, "SELECT pg_terminate_backend(" + id + ")"));
      awaitFreeJob(other);
      assertEnded(worker, "ended by user");
      assertEquals("f", one(other, "SELECT pg_terminate_backend(" + id + ")"));
      assertEquals("f", one(other, "SELECT pg_cancel_backend(" + id + ")"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aSessionWhoseTransactionTakesTooLongIsEnded(String url) throws SQLException {
    for (boolean autoCommit : List.of(false, true)) {
      try (Connection slow = DriverManager.getConnection(url)) {
        one(slow, "SELECT 1");
        run(slow, "SET transaction_timeout = '200ms'");
        slow.setAutoCommit(autoCommit);
        assertThrows(
            SQLException.class,
            () -> {
              while (true) {
                one(slow, autoCommit ? "SELECT pg_sleep(1000)" : "SELECT id FROM job");
              }
            });
        while (slow.isValid(10)) {
          Thread.onSpinWait();
        }
        assertEnded(slow, "than transaction_timeout");
      }
    }
  }
}
