package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** VACUUM FULL on each node removes deleted rows from all files, those of the Raft log too. */
@Tag("long")
class ClusterErasureTest {
  private static final String SECRET = "wuxqzolamkj";
  private static final String RAFT_LOG = "the Raft log";

  @TempDir private Path folder;

  private static List<Path> holders(LocalNodes nodes, int node) {
    return nodes.files(node, "").stream().filter(ClusterErasureTest::hasSecret).toList();
  }

  private static boolean isOfRaft(Path file) {
    return file.getFileName().toString().startsWith("log_");
  }

  private static boolean hasSecret(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET);
    } catch (IOException _) {
      return false; // It has been deleted meanwhile.
    }
  }

  @Test
  void theLogIsErasedOnceAllNodesHaveIt() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4_096)) {
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE note (id INT PRIMARY KEY, body TEXT)");
      nodes.write("CREATE FULLTEXT INDEX ON note (body)");
      nodes.write("INSERT INTO note VALUES (1, '" + SECRET + "'), (2, 'tea')");
      int leader = nodes.leader();
      int follower = (leader + 1) % 3;
      nodes.waitForCount(follower, "note", 2);
      nodes.run(leader, "CHECKPOINT");
      assertTrue(holders(nodes, follower).stream().anyMatch(ClusterErasureTest::isOfRaft));
      nodes.write("DELETE FROM note WHERE id = 1");
      assertFalse(nodes.warnings(leader, "VACUUM FULL note").contains(RAFT_LOG));
      assertEquals(List.of(), holders(nodes, leader));
      for (int node : List.of(follower, (leader + 2) % 3)) {
        nodes.waitForCount(node, "note", 1);
        assertTrue(nodes.warnings(node, "VACUUM FULL note").contains(RAFT_LOG));
        assertEquals(
            List.of(), holders(nodes, node).stream().filter(file -> !isOfRaft(file)).toList());
        LocalNodes.waitUntil(() -> holders(nodes, node).isEmpty());
      }
      nodes.close(follower);
      nodes.write("INSERT INTO note VALUES (3, 'chess')");
      nodes.open(follower, 0, 1, 2);
      nodes.waitForCount(follower, "note", 2);
    }
  }
}
