package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that begin together. */
@Tag("long")
class ClusterTest {
  @TempDir private Path folder;
  private LocalNodes nodes;

  @BeforeEach
  void prepare() throws IOException {
    nodes = new LocalNodes(folder, 3, 16);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void aNewClusterSurvivesItsLeader() {
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    nodes.write("INSERT INTO t SELECT n FROM generate_series(1, 10000) AS g(n)");
    for (int node = 0; node < 3; node++) {
      nodes.waitForCount(node, "t", 10_000);
    }
    int first = nodes.leader();
    int follower = (first + 1) % 3;
    DatabaseException refused =
        assertThrows(DatabaseException.class, () -> nodes.run(follower, "DELETE FROM t"));
    assertEquals(SqlState.READ_ONLY_TRANSACTION, refused.state());

    long committed = transaction(first, "COMMIT");
    nodes.close(first);
    nodes.write("INSERT INTO t VALUES (10001)");
    int next = nodes.leader();
    assertEquals(1, nodes.run(next, is("committed", committed)));
    // What was before this node had its copy is not known to it.
    LocalNodes.waitUntil(() -> nodes.run(next, is("aborted", transaction(next, "ROLLBACK"))) == 1);
    nodes.open(first, 0, 1, 2);
    nodes.waitForCount(first, "t", 10_001);
  }

  @Test
  void aTokenSurvivesFailoverAndKeepsItsLimitsInForwardedWrites() {
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INTEGER, tenant TEXT DEFAULT current_setting('app.tenant'))");
    int first = nodes.leader();
    String token;
    try (Session admin = nodes.database(first).connect("")) {
      List.of("CREATE USER me SUPERUSER", "CREATE USER app", "GRANT ALL ON t TO app")
          .forEach(sql -> LocalNodes.run(admin, sql));
      try (Result created =
          admin
              .prepare("CREATE TOKEN FOR ROLE app ALLOW INSERT SET app.tenant = 'north'")
              .execute(List.of(), 0, 0)) {
        token =
            new String(
                (byte[]) BoxedValues.get(created.next().column(0), 0), StandardCharsets.UTF_8);
      }
    }
    nodes.close(first);
    nodes.write("CREATE TABLE after_failover (id INTEGER)");
    int follower = 3 - first - nodes.leader();
    Database forwarding = new ForwardingDatabase(nodes.database(follower));
    forwarding.engine().catchUp(0);
    try (Session session =
        forwarding.connect(new Login(forwarding, LoginRule.SERVER).authenticate("", token))) {
      LocalNodes.run(session, "BEGIN");
      LocalNodes.run(session, "INSERT INTO t (id) VALUES (1)");
      for (String sql : List.of("TRUNCATE t", "SET app.tenant = 'south'")) {
        assertEquals(
            "42501",
            assertThrows(DatabaseException.class, () -> LocalNodes.run(session, sql)).code());
      }
      LocalNodes.run(session, "COMMIT");
    }
    nodes.waitForCount(follower, "t WHERE tenant = 'north'", 1);
  }

  /** Each term begins a file of the log, so that this is where a leader that was stopped stands. */
  @Test
  void whoLacksNothingButWhatTheOthersStillHaveComesBack() throws IOException {
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INTEGER)");
    int first = nodes.leader();
    RaftServer.Division log = nodes.log(first).client().division();
    LocalNodes.waitUntil(
        () -> log.getInfo().getLastAppliedIndex() + 1 == log.getRaftLog().getNextIndex());
    nodes.close(first);
    for (int i = 0; i < 50; i++) {
      nodes.write("INSERT INTO t VALUES (" + i + ")");
    }
    nodes.open(first, 0, 1, 2);
    nodes.waitForCount(first, "t", 50);
  }

  /** Changes a row in a transaction, and returns by which id it can be asked for. */
  private long transaction(int node, String end) {
    try (Session session = nodes.database(node).connect("me")) {
      LocalNodes.run(session, "BEGIN");
      long id = LocalNodes.run(session, "SELECT pg_current_xact_id()");
      LocalNodes.run(session, "UPDATE t SET id = id WHERE id = 1");
      assertEquals(1, LocalNodes.run(session, is("in progress", id)));
      LocalNodes.run(session, end);
      return id;
    }
  }

  private static String is(String status, long transaction) {
    return "SELECT COUNT(*) FROM (VALUES (1)) AS v(x) WHERE pg_xact_status("
        + transaction
        + ") = '"
        + status
        + "'";
  }

  @Test
  void aLinearizableReadSeesWhatTheLeaderHasJustAcknowledged() {
    nodes.openTogether(0, 1, 2);
    int reading = (nodes.leader() + 1) % 3;
    nodes.write("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    try (Session reader = nodes.database(reading).connect("me")) {
      LocalNodes.run(reader, "SET read_consistency = linearizable");
      for (int i = 1; i <= 50; i++) {
        nodes.write("INSERT INTO t VALUES (" + i + ")");
        assertEquals(i, LocalNodes.run(reader, "SELECT COUNT(*) FROM t"));
      }
      nodes.close((reading + 1) % 3);
      nodes.close((reading + 2) % 3);
      // Had it become the leader, it would take itself for that a moment longer.
      LocalNodes.waitUntil(() -> {
        try {
          return LocalNodes.run(reader, "SELECT COUNT(*) FROM t") < 50;
        } catch (DatabaseException e) {
          return e.state() == SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE;
        }
      });
    }
  }

  @Test
  void whoWasAwayForTooLongCopiesTheDatabaseAnew() {
    nodes.openTogether(0, 1, 2);
    int leader = nodes.leader();
    int away = (leader + 1) % 3;
    nodes.write("CREATE TABLE t (id INTEGER PRIMARY KEY, content VARCHAR)");
    nodes.waitForCount(away, "t", 0);
    nodes.close(away);
    for (int i = 0; i < 100; i++) {
      nodes.write("INSERT INTO t VALUES (" + i + ", REPEAT('much ', 100000))");
    }
    nodes.open(away, 0, 1, 2);
    nodes.waitForCount(away, "t", 100);
    nodes.write("INSERT INTO t VALUES (100, 'more')");
    nodes.waitForCount(away, "t", 101);
    assertTrue(nodes.database(away).engine().health().renewals() > 0);
  }

  @Test
  void aDatabaseOfOneMachineBecomesOneOfThreeAndItsBackupOneOfAnotherCluster() throws IOException {
    try (Database alone = EmbeddedDatabase.open(DatabaseOptions.at(nodes.data(1)));
        Session session = alone.connect("me")) {
      LocalNodes.run(session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
      LocalNodes.run(session, "INSERT INTO t SELECT n FROM generate_series(1, 5000) AS g(n)");
    }
    nodes.openTogether(0, 1, 2);
    nodes.write("INSERT INTO t VALUES (5001)");
    for (int node = 0; node < 3; node++) {
      nodes.waitForCount(node, "t", 5_001);
      assertEquals(List.of(), nodes.database(node).engine().check().problems());
    }
    beginAnotherCluster();
  }

  private void beginAnotherCluster() throws IOException {
    int follower = (nodes.leader() + 1) % 3;
    Path backup = folder.resolve("backup");
    nodes.run(follower, "BACKUP DATABASE TO '" + backup + "'");
    try (LocalNodes other = new LocalNodes(folder.resolve("other"), 1, 16)) {
      nodes.run(follower, "RESTORE DATABASE FROM '" + backup + "' TO '" + other.data(0) + "'");
      other.openTogether(0);
      other.write("INSERT INTO t VALUES (5002)");
      assertEquals(5_002, other.run(0, "SELECT COUNT(*) FROM t"));
    }
  }
}
