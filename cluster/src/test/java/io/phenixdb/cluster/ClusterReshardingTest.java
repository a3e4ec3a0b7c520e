package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.OpenTransactions;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The balancer reshards an encrypted cluster for a fourth node while rows are written. */
@Tag("long")
class ClusterReshardingTest {
  private static final int ROWS = 4_000;
  private static final String PLANNED_NODES =
      "SELECT CAST(setting AS BIGINT) FROM sys.shard_settings WHERE name = 'shard_planned_nodes'";
  private static final String LEVEL_NODES =
      "SELECT COUNT(DISTINCT leader) FROM sys.shards WHERE ring_share = 0.25";
  private static final String MOVING_TABLES = "SELECT COUNT(moving) FROM sys.distributed_tables";

  private LocalNodes nodes;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    nodes = ShardedItems.open(folder, 3, ROWS);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  /** After a split there are enough shards, so that only their ranges change. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachNodeLeadsAQuarterOfTheRows(boolean afterSplit) {
    if (afterSplit) {
      nodes.write("ALTER DATABASE SPLIT SHARD 1");
    }
    assertEquals(3, query(PLANNED_NODES));
    nodes.open(3, 0, 3);
    nodes.write("ALTER DATABASE ADD NODE 'n4' AT '" + nodes.address(3).address() + "'");
    int[] updates = {0};
    waitUntil(() -> {
      nodes.write("UPDATE item SET n = n + 1 WHERE id = " + (1 + updates[0]++ % ROWS));
      return query(LEVEL_NODES) == 4 && query(MOVING_TABLES) == 0;
    });
    nodes.write("ALTER DATABASE SET shard_balancing = off");

    assertEquals(4, query(PLANNED_NODES));
    assertEquals(
        1,
        query("SELECT COUNT(*) FROM sys.shard_moves WHERE action = 'reshard' AND failure IS NULL"));
    assertEquals(updates[0], query("SELECT SUM(n) FROM item JOIN kind ON kind.id = item.kind"));
    assertEquals(ROWS + updates[0], query("SELECT COUNT(*) FROM item FOR SYSTEM_TIME ALL"));
    for (int shard = 1; shard <= 4; shard++) {
      long rows = query("SELECT COUNT(*) FROM item WHERE SHARD_OF(item) = " + shard);
      assertEquals(1, rows * 4.0 / ROWS, 0.15, "shard " + shard);
    }
    assertEquals(
        "23505",
        assertThrows(
                DatabaseException.class, () -> nodes.write("INSERT INTO item VALUES (0, -7, 1, 0)"))
            .code());
  }

  @Test
  void aNewMapGivesWayToAnOpenWriterAndAbortsNoShortOne(@TempDir Path folder) throws IOException {
    nodes.write("ALTER DATABASE SET shard_balancing = off");
    nodes.write("CREATE TABLE loaded (n INT) DISTRIBUTED BY (n)");
    Path file = Files.write(folder.resolve("rows.csv"), List.of("1", "2", "3", "4", "5", "6"));
    int follower = (nodes.leader() + 1) % 3;
    try (Session open = nodes.database(follower).connect("me")) {
      LocalNodes.run(open, "BEGIN");
      LocalNodes.run(open, "INSERT INTO loaded VALUES (0)");
      assertFalse(tryReshard(4));
      LocalNodes.run(open, "COMMIT");
    }

    AtomicBoolean done = new AtomicBoolean();
    String insert = "INSERT INTO loaded VALUES (1), (2), (3)";
    List<CompletableFuture<Long>> writers =
        Stream.of(nodes.leader(), follower)
            .flatMap(node ->
                Stream.of(
                    repeat(node, done, "COPY loaded FROM '" + file + "' (FORMAT csv)"),
                    repeat(node, done, "BEGIN", insert, insert, "COMMIT")))
            .toList();
    try {
      IntStream.of(4, 6).forEach(shards -> waitUntil(() -> tryReshard(shards)));
    } finally {
      done.set(true);
    }
    long rounds = writers.stream().mapToLong(CompletableFuture::join).sum();
    assertEquals(1 + 6 * rounds, query("SELECT COUNT(*) FROM loaded"));
  }

  @Test
  void aStatementThatNewMapsHaveAbortedTwiceIsNotAbortedAgain() {
    nodes.write("ALTER DATABASE SET shard_balancing = off");
    nodes.write("CREATE TABLE loaded (n INT) DISTRIBUTED BY (n)");
    nodes.write("CREATE SEQUENCE run");
    try (Session gate = nodes.database(nodes.leader()).connect("me")) {
      LocalNodes.run(gate, "SELECT COUNT(pg_advisory_lock(n)) FROM generate_series(1, 3) g (n)");
      CompletableFuture<Long> insert =
          ShardedCluster.inThread(() ->
              query(
                  "INSERT INTO loaded SELECT 1 WHERE pg_advisory_xact_lock(nextval('run')) IS NOT NULL"));
      for (int run = 1; run <= 3; run++) {
        String waits = "SELECT COUNT(*) FROM pg_locks WHERE NOT granted AND objid = " + run;
        waitUntil(() -> insert.isDone() || query(waits) == 1);
        String change = "ALTER DATABASE SET shard_groups = " + (1 + run % 2);
        if (run < 3) {
          nodes.write(change);
        } else {
          assertEquals("55000", assertThrows(DatabaseException.class, () -> query(change)).code());
        }
        LocalNodes.run(gate, "SELECT pg_advisory_unlock(" + run + ")");
      }
      assertEquals(1, insert.join());
    }
    assertEquals(4, query("SELECT nextval('run')"));
    nodes.write("ALTER DATABASE SET shard_groups = 2");
  }

  private boolean tryReshard(int shards) {
    try {
      nodes.hosting(nodes.leader()).engines().reshard(shards, "a test", OpenTransactions.SPARE);
      return true;
    } catch (DatabaseException e) {
      assertEquals("55P03", e.code());
      return false;
    }
  }

  /** Runs some statements again and again, without a retry, and counts the rounds. */
  private CompletableFuture<Long> repeat(int node, AtomicBoolean done, String... statements) {
    return ShardedCluster.inThread(() -> {
      try (Session session = nodes.database(node).connect("me")) {
        long rounds = 0;
        for (; !done.get(); rounds++) {
          Stream.of(statements).forEach(sql -> LocalNodes.run(session, sql));
        }
        return rounds;
      }
    });
  }

  private long query(String sql) {
    return nodes.run(nodes.leader(), sql);
  }

  @Test
  void mergedShardsKeepTheirRowsBesideAWriterAndAfterARestart() {
    var merged = CompletableFuture.runAsync(() -> nodes.write("ALTER DATABASE MERGE SHARDS 1, 3"));
    int updates = 0;
    while (!merged.isDone()) {
      nodes.write("UPDATE item SET n = n + 1 WHERE id = " + (1 + updates++ % ROWS));
    }
    merged.join();
    nodes.write("CREATE TABLE broadcast AS SELECT * FROM kind");
    nodes.close();
    nodes.openTogether(0, 1, 2);

    assertEquals(2, query("SELECT CAST(MIN(SHARD_OF(item)) AS BIGINT) FROM item"));
    assertEquals(updates, query("SELECT SUM(n * b.id) FROM item JOIN broadcast b ON b.id = kind"));
    assertEquals(ROWS + updates, query("SELECT COUNT(*) FROM item FOR SYSTEM_TIME ALL"));
  }
}
