package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.executor.session.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** What PostgreSQL's own driver hears of others. */
class NotificationsTest {
  private static final int MOST_MILLIS = 60_000;

  private RunningServer server;

  @BeforeEach
  void start() {
    server = RunningServer.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Waits for so many notifications. */
  private static List<String> next(Connection connection, int count) throws SQLException {
    List<String> all = new ArrayList<>();
    while (all.size() < count) {
      PGNotification[] some = connection.unwrap(PGConnection.class).getNotifications(MOST_MILLIS);
      assertNotNull(some, "nothing came in time");
      for (PGNotification each : some) {
        all.add(each.getName() + ":" + each.getParameter());
      }
    }
    return all;
  }

  @Test
  void anIdleClientHearsAtOnceOfSessionsOfAnyKind() throws SQLException {
    try (Connection listener = server.connect()) {
      run(listener, "LISTEN jobs");
      server.run("NOTIFY jobs, 'from a session without a port'");
      assertEquals(List.of("jobs:from a session without a port"), next(listener, 1));
      try (Connection sender = server.connect()) {
        for (int i = 0; i < 200; i++) {
          run(sender, "NOTIFY jobs, '" + i + "'");
        }
      }
      List<String> heard = next(listener, 200);
      for (int i = 0; i < 200; i++) {
        assertEquals("jobs:" + i, heard.get(i));
      }
    }
  }

  @Test
  void aClientInATransactionHearsAtItsEnd() throws SQLException {
    try (Connection listener = server.connect()) {
      run(listener, "LISTEN jobs");
      listener.setAutoCommit(false);
      run(listener, "SELECT 1");
      server.run("NOTIFY jobs, 'late'");
      run(listener, "SELECT 2");
      assertEquals(0, listener.unwrap(PGConnection.class).getNotifications().length);
      listener.commit();
      assertEquals(List.of("jobs:late"), next(listener, 1));
    }
  }

  private static String bulk(int count, int length) {
    return "SELECT count(pg_notify('jobs', g || repeat('x', %s))) FROM generate_series(1, %s) g"
        .formatted(length, count);
  }

  @Test
  void allNotificationsOfABulkChangeArriveInTheirOrder() throws SQLException {
    try (Connection listener = server.connect();
        Connection sender = server.connect()) {
      run(listener, "LISTEN jobs");
      run(sender, bulk(25_000, 0));
      assertEquals(
          IntStream.rangeClosed(1, 25_000).mapToObj(each -> "jobs:" + each).toList(),
          next(listener, 25_000));
    }
  }

  @Test
  void aSenderFailsWhileTheQueueIsFullAndNothingIsDropped() throws SQLException {
    String mostOfTheQueue = bulk(5_000, 7_900);
    try (Connection sender = server.connect();
        Session slow = server.database().connect("");
        Session other = server.database().connect("")) {
      run(sender, bulk(10_000, 7_900)); // Without a listener they take no room.
      slow.prepare("LISTEN jobs").execute(List.of(), 0, 0).close();
      other.prepare("LISTEN jobs").execute(List.of(), 0, 0).close();
      run(sender, "BEGIN; " + mostOfTheQueue + "; ROLLBACK");
      run(sender, mostOfTheQueue);
      assertEquals(5_000, other.inbox().take().size());
      assertEquals(
          "54000",
          assertThrows(SQLException.class, () -> run(sender, mostOfTheQueue)).getSQLState());
      assertEquals(5_000, slow.inbox().take().size());
      run(sender, mostOfTheQueue);
      slow.close();
      assertEquals(5_000, other.inbox().take().size());
      run(sender, mostOfTheQueue);
      assertEquals(5_000, other.inbox().take().size());
    }
  }

  @Test
  void aSessionEndsThatCannotKeepTheNotificationsOfAnotherNode() {
    try (Session listener = server.database().connect("")) {
      CompletableFuture<String> ended = new CompletableFuture<>();
      listener.onEnd(ended::complete);
      List<Notification> many =
          Collections.nCopies(10_000, new Notification("jobs", "x".repeat(7_900), 1));
      listener.inbox().deliver(many);
      assertFalse(ended.isDone());
      listener.inbox().deliver(many);
      assertTrue(ended.join().contains("missed notifications"));
    }
  }
}
