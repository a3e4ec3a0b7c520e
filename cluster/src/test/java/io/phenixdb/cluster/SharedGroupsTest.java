package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.Sharding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shards of an encrypted cluster share one Raft group for each node. */
@Tag("long")
class SharedGroupsTest {
  private static final int ROWS = 3_000;
  private static final String LAST_GROUP =
      "SELECT CAST(MAX(shard_group) AS BIGINT) FROM sys.shard_replicas";
  private static final String NUMBERS = "SELECT CAST(SUM(id * SHARD_OF(item)) AS BIGINT) FROM item";

  @TempDir Path folder;
  private LocalNodes nodes;
  private int updates;

  @BeforeEach
  void start() throws IOException {
    nodes = ShardedItems.open(folder, 24, ROWS);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private long query(String sql) {
    return nodes.run(nodes.leader(), sql);
  }

  private void updateUntil(BooleanSupplier condition) {
    waitUntil(() -> {
      nodes.write("UPDATE item SET n = n + 1 WHERE id = " + (1 + updates++ % ROWS));
      return condition.getAsBoolean()
          && query("SELECT COUNT(moving) FROM sys.distributed_tables") == 0;
    });
  }

  private void addNode() {
    nodes.open(3, 0, 3);
    nodes.write("ALTER DATABASE ADD NODE 'n4' AT '" + nodes.address(3).address() + "'");
  }

  private void assertComplete(long numbers) {
    assertEquals(numbers, query(NUMBERS));
    assertEquals(updates, query("SELECT SUM(n) FROM item JOIN kind ON kind.id = item.kind"));
    assertEquals(ROWS + updates, query("SELECT COUNT(*) FROM item FOR SYSTEM_TIME ALL"));
  }

  @Test
  void theGroupsFollowTheNodesWhileRowsAreWritten() {
    assertEquals(3, query(LAST_GROUP));
    assertEquals(24, query("SELECT COUNT(DISTINCT SHARD_OF(item)) FROM item"));
    long numbers = query(NUMBERS);

    addNode();
    updateUntil(() -> query("SELECT COUNT(*) FROM sys.shards WHERE shard_group = 4") == 6);
    assertComplete(numbers);

    nodes.write("ALTER DATABASE DROP NODE 'n4'");
    nodes.close(3);
    updateUntil(() ->
        IntStream.range(0, 3)
            .noneMatch(node -> Files.exists(Sharding.folder(nodes.data(node), 4))));
    assertEquals(3, query(LAST_GROUP));
    nodes.write("INSERT INTO kind VALUES (2)");
    nodes.close();
    nodes.openTogether(0, 1, 2);
    assertComplete(numbers);
  }

  @Test
  void aNodeThatWasDownDeletesARemovedGroupWhichCanThenBeCreatedAgain() {
    long numbers = query(NUMBERS);
    int absent = (nodes.leader() + 1) % 3;
    nodes.close(absent);
    nodes.write("ALTER DATABASE SET shard_groups = 1");
    updateUntil(() -> query(LAST_GROUP) == 1);
    nodes.open(absent, 0, 1, 2);
    updateUntil(() -> !Files.exists(Sharding.folder(nodes.data(absent), 3)));
    nodes.write("ALTER DATABASE SET shard_groups = DEFAULT");
    assertEquals(3, query(LAST_GROUP));
    assertComplete(numbers);
  }

  @Test
  void movingAShardLeavesTheOthersOfItsGroupWhereTheyAre() {
    nodes.write("ALTER DATABASE SET shard_balancing = off");
    addNode();
    long numbers = query(NUMBERS);
    int neighbour = nodes.shardLeader(1);
    String other = "n" + ((neighbour + 1) % 3 + 1);

    nodes.write("ALTER DATABASE MOVE SHARD 1 LEADER TO '" + other + "'");
    assertEquals(3, query(LAST_GROUP));
    assertLies(1, other, "n1, n2, n3");

    nodes.write("ALTER DATABASE MOVE SHARD 1 FROM '" + other + "' TO 'n4'");
    assertLies(1, "n4", "n1, n2, n3, n4".replace(other + ", ", ""));
    assertLies(4, "n" + (neighbour + 1), "n1, n2, n3");
    assertComplete(numbers);
  }

  private void assertLies(int shard, String leader, String replicas) {
    String sql =
        "SELECT COUNT(*) FROM sys.shards WHERE shard = %s AND leader = '%s' AND replicas = '%s'";
    waitUntil(() -> query(sql.formatted(shard, leader, replicas)) == 1);
  }
}
