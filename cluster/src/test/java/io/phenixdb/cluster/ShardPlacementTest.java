package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of shards follow the nodes that come and go. */
@Tag("long")
class ShardPlacementTest {
  @TempDir Path folder;

  @Test
  void replicasFollowAnAddedADrainedAndADroppedNode() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 4, 4096)) {
      nodes.useElectionMillis(1500);
      IntStream.range(0, 4).forEach(node -> nodes.useZone(node, "z" + node % 3));
      nodes.openTogether(0, 1, 2);
      nodes.shards(nodes.leader()).add(2);
      nodes.open(3, 0, 3);
      change(nodes, new NodeChange(null, "n4", nodes.address(3).address(), null));
      waitUntil(() ->
          nodes.shards(1).decisions().stream()
              .anyMatch(done -> done.action().equals("move replica") && done.failure() == null));
      nodes.waitForShards(0, 2);
      int moved = nodes.shards(0).replicas(1).contains("n4") ? 1 : 2;
      assertEquals(List.of("n2", "n3", "n4"), nodes.shards(0).replicas(moved));
      waitUntil(() -> !Files.exists(Sharding.folder(nodes.data(0), moved)));

      move(nodes, moved, null, "n4");
      waitUntil(() -> "n4".equals(nodes.shards(0).leader(moved)));
      refused(SqlState.INVALID_ARGUMENT, () -> move(nodes, 0, "n1", "n2"));
      refused(SqlState.UNDEFINED_OBJECT, () -> move(nodes, moved, "n2", "n9"));
      refused(SqlState.UNDEFINED_OBJECT, () -> move(nodes, moved, "n1", "n2"));
      refused(SqlState.UNDEFINED_OBJECT, () -> move(nodes, moved, null, "n1"));
      refused(SqlState.DUPLICATE_OBJECT, () -> move(nodes, moved, "n2", "n3"));
      move(nodes, moved, "n4", "n1");
      move(nodes, moved, "n1", "n4");

      move(nodes, moved, null, "n2");
      change(nodes, new NodeChange(null, null, "", "n2"));
      assertTrue(
          nodes.shards(0).survey().stream()
              .noneMatch(replica -> replica.leads() && replica.node().equals("n2")));
      change(nodes, new NodeChange("n2", null, "", null));
      nodes.close(1);
      nodes.waitForShards(0, 2);
      assertEquals(List.of("n1", "n3", "n4"), nodes.shards(0).replicas(1));
      assertEquals(List.of("n1", "n3", "n4"), nodes.shards(0).replicas(2));
    }
  }

  @Test
  void everyNodeListsAllMovesEvenAfterARollingRestart() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(1500);
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t AS SELECT x FROM generate_series(1, 100) AS g (x)");
      nodes.write("ALTER DATABASE ADD SHARDS 1");
      nodes.write("ALTER DATABASE SET shard_balancing = off");
      nodes.write("ALTER TABLE t SET DISTRIBUTED BY (x)");
      nodes.write("ALTER DATABASE REBALANCE SHARDS");
      move(nodes, 1, null, "n2");
      move(nodes, 1, null, "n3");
      for (int node = 0; node < 3; node++) {
        assertEquals(
            100, nodes.run(node, "SELECT CAST(SUM(row_count) AS BIGINT) FROM sys.shard_moves"));
      }
      for (int node = 0; node < 3; node++) {
        nodes.close(node);
        nodes.open(node, 0, 1, 2);
        nodes.waitForShards(node, 1);
        assertEquals(
            2,
            nodes.run(node, "SELECT COUNT(*) FROM sys.shard_moves WHERE reason = 'MOVE SHARD 1'"));
      }
    }
  }

  private static void change(LocalNodes nodes, NodeChange change) {
    nodes.database(nodes.leader()).engine().changeNodes(change, () -> {});
  }

  private static void move(LocalNodes nodes, int shard, @Nullable String from, String to) {
    nodes.shards(nodes.leader()).place(new PlacementChange.Move(shard, from, to), () -> {});
  }

  private static void refused(SqlState state, Runnable action) {
    assertEquals(state, assertThrows(DatabaseException.class, action::run).state());
  }
}
