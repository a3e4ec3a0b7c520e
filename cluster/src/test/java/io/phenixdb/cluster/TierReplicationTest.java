package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows lie in the same tiers on all nodes. */
@Tag("long")
class TierReplicationTest {
  @TempDir private Path folder;
  private LocalNodes nodes;

  @BeforeEach
  void start() throws IOException {
    nodes = new LocalNodes(folder, 3, 4096);
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INT PRIMARY KEY, day DATE)");
    nodes.write("INSERT INTO t SELECT n, DATE '2001-01-01' FROM generate_series(1, 900) AS g(n)");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private void assertEverywhere(long rows, String from) {
    for (int node = 0; node < 3; node++) {
      nodes.waitForCount(node, from, rows);
    }
  }

  @Test
  void movesReachEveryNodeInTheirOrder() {
    nodes.write("ALTER TABLE t SET TIER COLD WHERE id % 3 = 0");
    nodes.write("ALTER TABLE t SET TIER WARM WHERE id <= 30");
    assertEverywhere(290, "t FOR TIER (COLD)");
    assertEverywhere(30, "t WHERE TIER_OF(t) = 'WARM'");

    nodes.write(
        "CREATE TIER far WITH (location = '" + folder.resolve("far") + "', mirror = 'parquet')");
    nodes.write("ALTER TABLE t SET TIER far WHERE id > 800");
    assertEverywhere(100, "t WHERE TIER_OF(t) = 'FAR'");
    assertEquals(
        3,
        folder.resolve("far").toFile().list((parent, name) -> name.startsWith("phenixdb-")).length,
        "a folder for each node");
    long mirrors = 0;
    for (int node :
        new int[] {(nodes.leader() + 1) % 3, (nodes.leader() + 2) % 3, nodes.leader()}) {
      nodes.run(node, "CHECKPOINT");
      mirrors += nodes.run(node, "SELECT COUNT(*) FROM sys.mirrors");
    }
    assertEquals(1, mirrors);
    nodes.write("ALTER TABLE t SET TIER HOT");
    nodes.write("DROP TIER far");
    assertEverywhere(900, "t FOR TIER (HOT)");

    int follower = (nodes.leader() + 1) % 3;
    DatabaseException refused =
        assertThrows(
            DatabaseException.class, () -> nodes.run(follower, "ALTER TABLE t SET TIER COLD"));
    assertEquals(SqlState.READ_ONLY_TRANSACTION, refused.state());
  }

  @Test
  void aMoveThatFailsOnANodeIsTriedAgainBeforeLaterOnes() throws IOException {
    int ill = (nodes.leader() + 1) % 3;
    Path obstacle = Files.createDirectories(nodes.data(ill).resolve("cold")).resolve("tables");
    Files.createFile(obstacle);
    nodes.write("ALTER TABLE t SET TIER COLD");
    nodes.write("ALTER TABLE t SET TIER WARM WHERE id <= 100");
    nodes.database(ill).engine().catchUp(0);
    nodes.run(ill, "CHECKPOINT");
    assertEquals(900, nodes.run(ill, "SELECT COUNT(*) FROM t FOR TIER (HOT)"));
    Files.delete(obstacle);
    nodes.run(ill, "CHECKPOINT");
    assertEverywhere(800, "t FOR TIER (COLD)");
    assertEverywhere(100, "t FOR TIER (WARM)");
  }

  @Test
  void aNodeThatWasAwayOrRestartsHasTheMovesToo() {
    int away = (nodes.leader() + 1) % 3;
    nodes.close(away);
    nodes.write("ALTER TABLE t SET TIER COLD WHERE id <= 500");
    nodes.write("UPDATE t SET day = NULL WHERE id <= 100");
    nodes.write("ALTER TABLE t SET TIER WARM WHERE id > 450");
    for (int start = 0; start < 2; start++) {
      nodes.open(away, 0, 1, 2);
      assertEverywhere(450, "t FOR TIER (WARM)");
      assertEverywhere(350, "t FOR TIER (COLD)");
      nodes.close(away);
    }
  }
}
