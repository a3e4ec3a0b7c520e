package io.phenixdb.executor.connection.avatica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.jdbc.RoutingCounts;
import io.phenixdb.jdbc.remote.RoutingMeta;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.calcite.avatica.Meta.ConnectionHandle;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.junit.jupiter.api.Test;

/** A connection that routes behaves as one session, also when nodes fail. */
class RoutedSessionTest extends RoutingFixture {
  @Test
  void roleSettingsAndSchemaFollowTheStatement() throws SQLException {
    int key = keyOn(1);
    run("CREATE ROLE reader");
    run("GRANT SELECT ON t TO reader");
    run("CREATE SCHEMA s");
    run("CREATE TABLE s.t (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)");
    assertEquals("0", runOn(1, SELECT, key));
    connection.setSchema("s");
    assertEquals("none", runOn(1, SELECT, key));
    connection.setSchema("main");
    connection.setReadOnly(true);
    assertFails("25006", () -> run(UPDATE, key));
    assertEquals(0, cluster.executedOn);
    connection.setReadOnly(false);
    for (String setting :
        List.of(
            "timezone = '+02:00'",
            "work_mem = '8MB'",
            "statement_timeout = '1min'",
            "datestyle = 'ISO, DMY'",
            "synchronous_commit = off",
            "app.tenant = 'A'",
            "ROLE reader")) {
      run("SET " + setting);
    }
    assertEquals(
        "readerA",
        runOn(1, "SELECT CURRENT_USER || current_setting('app.tenant') FROM t WHERE id = ?", key));
    assertFails("42501", () -> run(UPDATE, key));
    run("RESET ROLE");
    run("RESET ALL");
    assertEquals("1", runOn(1, UPDATE, key));
  }

  @Test
  void generatedKeysAndLastvalComeBack() throws SQLException {
    run("CREATE TABLE g (id INT, serial BIGINT GENERATED ALWAYS AS IDENTITY) DISTRIBUTED BY (id)");
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO g (id) VALUES (?)", new String[] {"serial"})) {
      for (int node = 1; node <= 2; node++) {
        insert.setInt(1, keyOn(node));
        insert.executeUpdate();
        assertEquals(node, cluster.executedOn);
        ResultSet keys = insert.getGeneratedKeys();
        assertTrue(keys.next());
        assertEquals(keys.getString(1), runOn(0, "SELECT lastval()"));
      }
    }
  }

  @Test
  void transactionsLocksAndTemporaryTablesKeepTheSessionAtHome() throws SQLException {
    int key = keyOn(1);
    run("BEGIN");
    runOn(0, UPDATE, key);
    run("ROLLBACK");
    connection.setAutoCommit(false);
    runOn(0, UPDATE, key);
    connection.rollback();
    connection.setAutoCommit(true);
    run("SELECT pg_advisory_lock(1)");
    runOn(0, SELECT, key);
    run("SELECT pg_advisory_unlock(1)");
    assertEquals("0", runOn(1, SELECT, key));
    run("CREATE TEMPORARY TABLE scratch (id INT)");
    runOn(0, SELECT, key);
  }

  @Test
  void aRoutedTransactionStaysOnItsFirstNode() throws SQLException {
    int first = keyOn(1);
    int second = keyOn(2);
    reconnect("routing=transactions");
    connection.setAutoCommit(false);
    runOn(1, UPDATE, first);
    runOn(1, UPDATE, second);
    var savepoint = connection.setSavepoint();
    runOn(1, "DELETE FROM t");
    connection.rollback(savepoint);
    run("SET app.tenant = 'b'");
    connection.commit();
    runOn(2, UPDATE, second);
    connection.rollback();
    assertEquals("2b", runOn(0, "SELECT SUM(n) || current_setting('app.tenant') FROM t"));
  }

  @Test
  void aTransactionDoesNotContinueElsewhereWhenItsSessionEnds() throws SQLException {
    int key = keyOn(1);
    reconnect("routing=transactions");
    connection.setAutoCommit(false);
    runOn(1, UPDATE, key);
    cluster.nodes.get(1).meta.closeAll();
    assertFails("08003", () -> run(UPDATE, key));
    assertFails("08003", connection::commit);
    assertFalse(connection.isValid(5));
  }

  @Test
  void theNewestClockReachesTheNextNode() throws SQLException {
    int first = keyOn(1);
    int second = keyOn(2);
    cluster.nodes.get(1).clock.set(777);
    runOn(1, UPDATE, first);
    runOn(2, SELECT, second);
    runOn(0, "SELECT SUM(n) FROM t");
    cluster.nodes.forEach(node -> assertEquals(777, node.clock.get()));
  }

  @Test
  void aResultStaysOpenWhileOtherNodesAreUsed() throws SQLException {
    int first = keyOn(1);
    int second = keyOn(2);
    run("CREATE TABLE line (id INT, no INT) DISTRIBUTED BY (id)");
    run("INSERT INTO line SELECT " + first + ", id FROM t WHERE id <= 5");
    try (PreparedStatement select =
        connection.prepareStatement("SELECT no FROM line WHERE id = ?")) {
      select.setFetchSize(2);
      select.setInt(1, first);
      for (ResultSet rows = select.executeQuery(); rows.next(); ) {
        runOn(2, UPDATE, second);
      }
    }
    assertEquals("5", run(SELECT, second));
  }

  @Test
  void cancelAndTimeoutReachTheOtherNode() throws Exception {
    int key = keyOn(1);
    try (Connection holder = DriverManager.getConnection(cluster.url());
        PreparedStatement update = connection.prepareStatement(UPDATE)) {
      holder.setAutoCommit(false);
      holder.createStatement().execute("UPDATE t SET n = 9");
      update.setInt(1, key);
      Runnable waits = () -> assertFails("57014", update::executeUpdate);
      CompletableFuture<Void> cancelled = CompletableFuture.runAsync(waits);
      while (!cancelled.isDone()) {
        if (cluster.executedOn == 1) {
          update.cancel();
        }
        Thread.yield();
      }
      cancelled.join();
      update.setQueryTimeout(1);
      CompletableFuture.runAsync(waits).join();
      assertEquals(1, cluster.executedOn);
    }
  }

  @Test
  void anUnansweredWriteIsNotRepeatedButAReadIs() throws SQLException {
    int first = keyOn(1);
    int second = keyOn(2);
    cluster.nodes.get(1).losesAnswers = true;
    cluster.nodes.get(2).losesAnswers = true;
    assertEquals("0", runOn(0, SELECT, first));
    assertFails("08006", () -> run(UPDATE, second));
    assertTrue(connection.isClosed());
    reconnect("routing=off");
    assertEquals("1", run(SELECT, second));
  }

  @Test
  void aWriteThatDidNotArriveRunsAtHome() throws SQLException {
    int first = keyOn(1);
    int second = keyOn(2);
    runOn(1, UPDATE, first);
    runOn(2, UPDATE, second);
    cluster.nodes.get(1).meta.closeAll();
    cluster.nodes.get(2).server.stop(0);
    runOn(0, UPDATE, first);
    runOn(0, UPDATE, second);
    assertEquals("4", run("SELECT SUM(n) FROM t"));
  }

  @Test
  void serversOfAnEarlierReleaseOrAnotherClusterAreNotUsed() throws SQLException {
    cluster.nodes.get(1).earlierRelease = true;
    cluster.nodes.get(2).cluster = "theirs";
    runOn(0, UPDATE, keyOn(1));
    runOn(0, UPDATE, keyOn(2));
    assertEquals(new RoutingCounts(0, 2), counts());
  }

  @Test
  void closingEndsTheSessionsOnAllNodes() throws SQLException {
    runOn(2, SELECT, keyOn(2));
    assertEquals(3, cluster.database.sessionCount());
    connection.close();
    assertEquals(0, cluster.database.sessionCount());
  }

  @Test
  void staleReadsGoToTheQuickestReplicaExceptAfterAWrite() throws SQLException {
    List<Integer> key = List.of(keyOn(1));
    var servers =
        ((ConnectionUrl.Servers) ConnectionUrl.parse(cluster.url()).orElseThrow()).servers();
    RoutingMeta meta =
        new RoutingMeta(servers.getFirst(), servers, new Properties(), cluster.nanoTime::get);
    ConnectionHandle handle = new ConnectionHandle("test");
    ExecutionOptions options = new ExecutionOptions(0, 0, 10, ExecutionOptions.Expected.ANY);
    meta.openConnection(handle, Map.of());
    meta.executeText(
        meta.createStatement(handle), "SET max_staleness = 3000", KeyRequest.NONE, options);
    StatementHandle select = meta.prepareStatement(handle, SELECT, KeyRequest.NONE).handle();
    StatementHandle update = meta.prepareStatement(handle, UPDATE, KeyRequest.NONE).handle();
    List<Integer> reached = new ArrayList<>();
    cluster.nodes.forEach(node -> node.latencyNanos = List.of(200, 300, 100).get(node.id));
    for (int round = 0; round < 2; round++) {
      for (StatementHandle statement : List.of(select, update, select)) {
        meta.executePrepared(statement, key, options);
        reached.add(cluster.executedOn);
      }
      cluster.nodes.get(2).latencyNanos = 900;
      cluster.nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(10));
    }
    assertEquals(List.of(2, 1, 1, 0, 1, 1), reached);
    meta.closeConnection(handle);
  }

  @Test
  void aCompatibleConnectionRoutesAndAbortsOnTheOtherNode() throws SQLException {
    int key = keyOn(1);
    reconnect("compatibility=postgresql&routing=transactions");
    assertEquals("0", runOn(1, SELECT, key));
    connection.setAutoCommit(false);
    runOn(1, UPDATE, key);
    assertFails("22012", () -> run("SELECT 1 / n FROM t WHERE id <> ?", key));
    assertFails("25P02", () -> run(UPDATE, key));
    connection.commit();
    assertEquals("0", runOn(1, SELECT, key));
    assertEquals("public", connection.getSchema());
  }
}
