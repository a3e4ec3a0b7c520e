package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.BytesColumn;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A snapshot that one node of a cluster with shards exports is imported on all of them. */
@Tag("long")
class ShardSnapshotExportTest extends ShardedClusterFixture {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL REPEATABLE READ";

  private Session exporter(int node, String begin) {
    return cluster.connect(node, "SET read_consistency = linearizable", begin);
  }

  /** Exports a session's snapshot, and returns the statement that imports it. */
  private static String export(Session session) {
    try (PreparedStatement statement = session.prepare("SELECT pg_export_snapshot()");
        Result result = statement.execute(List.of(), 0, 0)) {
      byte[] id = ((BytesColumn) Objects.requireNonNull(result.next()).column(0)).get(0);
      return "SET TRANSACTION SNAPSHOT '" + new String(id, StandardCharsets.UTF_8) + "'";
    }
  }

  private void checkpointAll() {
    for (int node = 0; node < ShardedCluster.NODES; node++) {
      nodes.run(node, "CHECKPOINT");
    }
  }

  @Test
  void allNodesReadTheRowsAndDefinitionsOfTheSnapshot() {
    cluster.createAccounts("account");
    int exporting = cluster.leadingNone(0);
    cluster.skew(exporting, Duration.ofSeconds(2));
    try (Session exporter = exporter(exporting, BEGIN)) {
      String adopt = export(exporter);
      nodes.write("UPDATE account SET balance = 0");
      nodes.write("ALTER TABLE account RENAME COLUMN balance TO amount");
      nodes.write("ALTER TABLE account SET DISTRIBUTED BY (amount)");
      nodes.write("ALTER DATABASE REBALANCE SHARDS");
      checkpointAll();
      for (int node = 0; node < ShardedCluster.NODES; node++) {
        long total = 0;
        for (int shard = 0; shard <= ShardedCluster.SHARDS; shard++) {
          try (Session importer = cluster.connect(node, BEGIN, adopt)) {
            total +=
                run(
                    importer,
                    "SELECT COUNT(*) FROM account t WHERE balance = 100 AND SHARD_OF(t) = "
                        + shard);
          }
        }
        assertEquals(60, total, "node " + node);
      }
    } finally {
      cluster.skew(exporting, Duration.ZERO);
    }
  }

  /** With a recent lease, a node takes a snapshot without a message that would carry its clock. */
  @Test
  void aCommitAfterTheExportIsNotInTheSnapshotOfANodeWhoseClockIsAhead() {
    cluster.createAccounts("ahead");
    int exporting = cluster.leadingNone(0);
    try {
      for (int round = 1; round <= 5; round++) {
        cluster.skew(exporting, Duration.ofSeconds(round));
        cluster.connect(exporting, "SELECT COUNT(*) FROM ahead").close();
        cluster.skew(exporting, Duration.ofSeconds(round).plusMillis(50));
        try (Session exporter = cluster.connect(exporting, BEGIN)) {
          String adopt = export(exporter);
          nodes.write("UPDATE ahead SET balance = " + round);
          try (Session importer = cluster.connect(0, BEGIN, adopt)) {
            assertEquals(0, run(importer, "SELECT COUNT(*) FROM ahead WHERE balance = " + round));
          }
        }
      }
    } finally {
      cluster.skew(exporting, Duration.ZERO);
    }
  }

  @Test
  void anImporterOutlivesTheExporterAndConflictsWithLaterWrites() {
    cluster.createAccounts("kept");
    try (Session exporter = exporter(0, BEGIN);
        Session importer = cluster.connect(1, BEGIN);
        Session late = cluster.connect(2, BEGIN)) {
      String adopt = export(exporter);
      nodes.write("DELETE FROM kept WHERE id > 10");
      run(importer, adopt);
      run(exporter, "COMMIT");
      checkpointAll();
      assertEquals("42704", state(late, adopt));
      assertEquals(60, run(importer, "SELECT COUNT(*) FROM kept"));
      String update = state(importer, "UPDATE kept SET balance = 1 WHERE id = 11");
      assertEquals("40001", update.isEmpty() ? state(importer, "COMMIT") : update);
    }
  }

  @Test
  void badImportsAreRefusedAsOnTheExportingNode() {
    try (Session exporter = exporter(0, BEGIN)) {
      String adopt = export(exporter);
      assertRefused("0A000", "BEGIN ISOLATION LEVEL SERIALIZABLE", adopt);
      assertRefused("0A000", "BEGIN ISOLATION LEVEL READ COMMITTED", adopt);
      for (String node : List.of("n2", "n3", "n9", "")) {
        assertRefused("42704", BEGIN, adopt.replace("@n1", "@" + node));
      }
    }
  }

  private void assertRefused(String state, String begin, String adopt) {
    try (Session importer = cluster.connect(1, begin)) {
      assertEquals(state, state(importer, adopt), adopt);
    }
  }
}
