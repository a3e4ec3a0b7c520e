package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that does not answer: nothing hangs, and nothing happens behind the program's back. */
@Tag("long")
class NetworkTimeoutTest {
  private Database database;
  private PhenixServer server;
  private StallingProxy network;

  @BeforeEach
  void start() throws IOException {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    network = new StallingProxy(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    network.close();
    server.close();
    database.close();
  }

  private static SQLException assertState(
      String state, org.junit.jupiter.api.function.Executable action) {
    SQLException e = assertThrows(SQLException.class, action);
    assertEquals(state, e.getSQLState(), e.getMessage());
    return e;
  }

  private void awaitNoConnections() {
    while (server.connectionCount() > 0) {
      Thread.onSpinWait();
    }
  }

  @Test
  void anInsertThatTimedOutIsNotCommittedLater() throws Exception {
    try (Connection connection = DriverManager.getConnection(network.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a INT)");
      connection.setAutoCommit(false);
      connection.setNetworkTimeout(Runnable::run, 200);
      network.stall();
      SQLException late =
          assertState("08006", () -> statement.executeUpdate("INSERT INTO t VALUES (1)"));
      assertTrue(String.valueOf(late.getMessage()).contains("not known"), late.getMessage());
      assertTrue(connection.isClosed());
      assertFalse(connection.isValid(1));
      assertState("08003", connection::commit);
    }
    awaitNoConnections();
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM t")) {
      assertTrue(rows.next());
      assertEquals(0, rows.getInt(1));
    }
  }

  @Test
  void aCheckOfTheConnectionEndsInTime() throws Exception {
    Connection connection = DriverManager.getConnection(network.jdbcUrl());
    assertTrue(connection.isValid(60));
    network.stall();
    assertFalse(connection.isValid(1));
    connection.abort(Runnable::run);
  }

  @Test
  void connectingEndsInTimeWhenTheServerAcceptsAndStaysSilent() {
    network.stall();
    assertState(
        "08006",
        () -> DriverManager.getConnection(network.jdbcUrl() + "?connectTimeout=200").close());
    awaitNoConnections();
  }

  @Test
  void abortingDoesNotWaitForTheServer() throws Exception {
    try (Connection connection = DriverManager.getConnection(network.jdbcUrl());
        Statement statement = connection.createStatement();
        var thread = Executors.newSingleThreadExecutor()) {
      network.stall();
      Future<SQLException> ended =
          thread.submit(
              () -> assertThrows(SQLException.class, () -> statement.executeQuery("SELECT 1")));
      network.awaitHeldAnswer();
      connection.abort(Runnable::run);
      assertTrue(connection.isClosed());
      assertEquals("08006", ended.get().getSQLState());
    }
    awaitNoConnections();
  }

  @Test
  void closingEndsInTimeAndIsNoFailure() throws Exception {
    Connection connection = DriverManager.getConnection(network.jdbcUrl() + "?socketTimeout=200");
    assertEquals(200, connection.getNetworkTimeout());
    network.stall();
    connection.close();
    assertTrue(connection.isClosed());
    awaitNoConnections();
  }
}
