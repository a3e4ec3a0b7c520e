package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that is full refuses quickly and serves on. */
@Tag("long")
class LimitsTest {
  private static final String ENDLESS =
      "SELECT COUNT(*) FROM generate_series(1, 3000000) AS a (x), generate_series(1, 3000000) AS b (y)"
          + " WHERE a.x + b.y = -1";

  private Database database;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  }

  @AfterEach
  void close() {
    database.close();
  }

  private PhenixServer serve(ServerLimits limits) {
    return PhenixServer.start(database, ServerOptions.onLoopback(0).withLimits(limits));
  }

  private static SQLException assertState(
      String state, org.junit.jupiter.api.function.Executable action) {
    SQLException e = assertThrows(SQLException.class, action);
    assertEquals(state, e.getSQLState(), e.getMessage());
    return e;
  }

  @Test
  void connectionsAreCounted() throws SQLException {
    try (PhenixServer server = serve(new ServerLimits(2, 10, 10, 0, 0));
        Connection first = DriverManager.getConnection(server.jdbcUrl())) {
      Connection second = DriverManager.getConnection(server.jdbcUrl());
      SQLException e =
          assertState("53300", () -> DriverManager.getConnection(server.jdbcUrl()).close());
      assertInstanceOf(SQLTransientException.class, e);
      second.close();
      DriverManager.getConnection(server.jdbcUrl()).close();
      assertTrue(first.isValid(5));
    }
  }

  @Test
  void statementsOfAConnectionAreCounted() throws SQLException {
    try (PhenixServer server = serve(new ServerLimits(10, 3, 10, 0, 0));
        Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      List<PreparedStatement> open = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        open.add(connection.prepareStatement("SELECT " + i));
      }
      assertState("53400", () -> connection.prepareStatement("SELECT 9"));
      open.getFirst().close();
      connection.prepareStatement("SELECT 9").close();
    }
  }

  @Test
  void statementsThatTheProgramHasForgottenDoNotCount() throws SQLException {
    try (PhenixServer server = serve(new ServerLimits(10, 3, 10, 0, 0));
        Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      for (int i = 0; i < 20; i++) {
        connection.prepareStatement("SELECT " + i);
        assertTrue(connection.createStatement().executeQuery("SELECT " + i).next());
      }
    }
  }

  @Test
  void aServerWhoseQueueStandsStillRefusesAndStillCancels() throws Exception {
    try (PhenixServer server = serve(new ServerLimits(10, 10, 1, 0, 0));
        Connection busy = DriverManager.getConnection(server.jdbcUrl());
        Connection other = DriverManager.getConnection(server.jdbcUrl());
        Statement running = busy.createStatement();
        var thread = Executors.newSingleThreadExecutor()) {
      Future<SQLException> ended =
          thread.submit(
              () -> assertThrows(SQLException.class, () -> running.executeQuery(ENDLESS)));
      awaitRunning();
      String wide = "SELECT 1" + " ".repeat(500);
      SQLException refused =
          assertThrows(
              SQLException.class,
              () -> {
                try (Statement statement = other.createStatement()) {
                  statement.executeQuery(wide).close();
                }
              });
      assertEquals("53300", refused.getSQLState(), refused.getMessage());
      assertTrue(refused.getMessage().contains("try again in 1 s"), refused.getMessage());
      assertTrue(other.isValid(5), "short requests have places of their own");
      running.cancel();
      assertEquals("57014", ended.get().getSQLState());
      boolean served = false;
      while (!served) { // the place is free a moment after the answer has come
        try (Statement statement = other.createStatement()) {
          statement.executeQuery(wide).close();
          served = true;
        } catch (SQLTransientException stillBusy) {
          assertEquals("53300", stillBusy.getSQLState());
        }
      }
    }
  }

  @Test
  void aStopThatOutlastsItsDrainTimeCancelsWhatIsLeft() throws Exception {
    PhenixServer server =
        PhenixServer.start(
            database,
            new ServerOptions(
                "127.0.0.1",
                0,
                ServerOptions.NO_PORT,
                1 << 20,
                Duration.ofHours(1),
                Duration.ofMillis(50),
                null,
                ServerLimits.DEFAULT,
                null,
                OptionalInterfaces.NONE));
    try (Connection busy = DriverManager.getConnection(server.jdbcUrl());
        Statement running = busy.createStatement();
        var thread = Executors.newSingleThreadExecutor()) {
      Future<SQLException> ended =
          thread.submit(
              () -> assertThrows(SQLException.class, () -> running.executeQuery(ENDLESS)));
      awaitRunning();
      server.close();
      assertEquals("57014", ended.get().getSQLState());
    }
  }

  /** Returns once a statement of another session runs. */
  private void awaitRunning() {
    try (Session session = database.connect("");
        var statement = session.prepare("SELECT session_id FROM sys.statements")) {
      boolean runs = false;
      while (!runs) {
        try (var result = statement.execute(List.of(), 0, 0)) {
          Batch rows = result.next();
          runs = rows != null && rows.size() > 1; // its own is one of them
        }
      }
    }
  }

  @Test
  void aClientThatAsksTooOftenWaits() throws SQLException {
    try (PhenixServer server = serve(new ServerLimits(10, 10, 10, 5, 0))) {
      // Closing it would be refused as well: the server's end closes it.
      Connection connection = DriverManager.getConnection(server.jdbcUrl());
      SQLException refused =
          assertThrows(
              SQLException.class,
              () -> {
                for (int i = 0; i < 10_000; i++) {
                  connection.getTransactionIsolation();
                }
              });
      assertEquals("53400", refused.getSQLState(), refused.getMessage());
    }
  }

  @Test
  void statementsEndWhereTheServerSays() throws SQLException {
    try (PhenixServer server = serve(new ServerLimits(10, 10, 10, 0, 200));
        Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(600);
      assertInstanceOf(
          SQLTimeoutException.class, assertState("57014", () -> statement.executeQuery(ENDLESS)));
    }
  }
}
