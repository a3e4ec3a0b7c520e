package io.phenixdb.sqltests.twophase;

import static io.phenixdb.sqltests.twophase.Jdbc.outcome;
import static io.phenixdb.sqltests.twophase.Jdbc.prepared;
import static io.phenixdb.sqltests.twophase.Jdbc.rows;
import static io.phenixdb.sqltests.twophase.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three server processes keep a prepared transaction while their leaders change. */
@Tag("long")
class PreparedFailoverTest {
  @TempDir private Path folder;

  @Test
  void eachLeaderHasItsLocksAndAnyNodeEndsIt() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            folder, List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"), List.of("--forward-writes"))) {
      NodeProcess first = cluster.leader();
      NodeProcess follower = otherThan(cluster, first);
      try (Connection db = DriverManager.getConnection(follower.url())) {
        run(db, "CREATE TABLE t (id INT PRIMARY KEY, n INT); INSERT INTO t VALUES (1, 0), (2, 0)");
        run(db, "BEGIN; UPDATE t SET n = 1 WHERE id = 1; INSERT INTO t VALUES (3, 1)");
        run(db, "PREPARE TRANSACTION 'p'; CHECKPOINT");
        run(db, "BEGIN; DELETE FROM t WHERE id = 2; PREPARE TRANSACTION 'q'");
        assertEquals(List.of("p", "q"), prepared(db));
      }
      first.kill();
      NodeProcess second = cluster.leader();
      assertLocked(second);
      first.restart();
      first.awaitServing();

      // A leader that is deposed while it runs must neither keep the locks nor answer from them.
      second.signal("STOP");
      try {
        awaitOutcome(first, "ROLLBACK PREPARED 'q'");
        assertLocked(first);
      } finally {
        second.signal("CONT");
      }
      awaitOutcome(second, "COMMIT PREPARED 'p'");
      for (NodeProcess node : cluster.nodes()) {
        try (Connection db = DriverManager.getConnection(node.url())) {
          assertEquals(List.of(), prepared(db));
          assertEquals(List.of("1|1", "2|0", "3|1"), rows(db, "SELECT * FROM t ORDER BY id"));
          assertEquals(List.of(), rows(db, "SELECT mode FROM pg_locks WHERE pid IS NULL"));
          assertEquals("42704", outcome(db, "COMMIT PREPARED 'p'"));
          assertEquals(List.of(), rows(db, "CHECK DATABASE"));
        }
      }
    }
  }

  private static NodeProcess otherThan(LocalCluster cluster, NodeProcess node) {
    return cluster.nodes().stream().filter(each -> !each.equals(node)).findFirst().orElseThrow();
  }

  private static void assertLocked(NodeProcess node) throws SQLException {
    try (Connection db = DriverManager.getConnection(node.url())) {
      run(db, "SET lock_timeout = '20ms'");
      assertEquals("55P03", outcome(db, "UPDATE t SET n = 2 WHERE id = 1"));
      assertEquals("55P03", outcome(db, "INSERT INTO t VALUES (3, 2)"));
      assertEquals("55P03", outcome(db, "DROP TABLE t"));
    }
  }

  /** Repeats a statement as a transaction manager does, until the transaction has ended. */
  private static void awaitOutcome(NodeProcess node, String sql) throws SQLException {
    boolean mayHaveEnded = false;
    while (true) {
      try (Connection db = DriverManager.getConnection(node.url())) {
        String outcome = outcome(db, sql);
        if (!List.of("08007", "25006", "55000").contains(outcome)) {
          assertEquals(Jdbc.OK, mayHaveEnded && outcome.equals("42704") ? Jdbc.OK : outcome);
          return;
        }
        mayHaveEnded |= outcome.equals("08007");
      }
    }
  }
}
