package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.OpenTransactions;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large commit replicates its rows before it takes its place among the commits of its shard. */
@Tag("long")
class LargeCommitTest extends ShardedClusterFixture {
  private static final int ROWS = 20_000;

  /** Just enough for a large commit. */
  private static final int FEW_ROWS = 4_500;

  private static final int NOTE_CHARACTERS = 1_024;

  private void create(String table) {
    cluster.createAccounts(table + "_account");
    nodes.write(
        "CREATE TABLE %s (account INT, n INT, note VARCHAR, PRIMARY KEY (account, n)) DISTRIBUTED BY (account)"
            .formatted(table));
  }

  /** Inserts 20 MB on shard 1. */
  private String load(String table, int round) {
    return "INSERT INTO %s SELECT %s, x, repeat(md5(x::TEXT), %s) FROM generate_series(%s, %s) g (x)"
        .formatted(
            table,
            cluster.idOn(table + "_account", 1),
            NOTE_CHARACTERS / 32,
            round * ROWS + 1,
            (round + 1) * ROWS);
  }

  private String deposit(String table, int shard) {
    String accounts = table + "_account";
    return "UPDATE %s SET balance = balance + 1 WHERE id = %s"
        .formatted(accounts, cluster.idOn(accounts, shard));
  }

  private static String intactRows(String table) {
    return "SELECT COUNT(*) FROM %s WHERE note = repeat(md5(n::TEXT), %s)"
        .formatted(table, NOTE_CHARACTERS / 32);
  }

  private List<Integer> replicas() {
    List<String> ids = nodes.shards(nodes.leader()).replicas(1);
    return IntStream.range(0, ShardedCluster.NODES)
        .filter(node -> ids.contains(nodes.address(node).id()))
        .boxed()
        .toList();
  }

  /** Each replica has the rows itself, and none had to replace its database. */
  private void assertReplicated(String table, long rows) {
    assertEquals(rows, cluster.read(0, intactRows(table)));
    for (int node : replicas()) {
      try (Session stale = cluster.connect(node, "SET max_staleness = '1s'")) {
        LocalNodes.waitUntil(() -> run(stale, intactRows(table)) == rows);
      }
      assertEquals(0, nodes.database(node).engine().health().renewals());
    }
  }

  private long earlyRecords(int node) throws IOException {
    List<Boolean> early = new ArrayList<>();
    LocalDisk disk = new LocalDisk();
    for (Path file : LogReader.list(disk, nodes.data(node).resolve("shards/1/wal")).values()) {
      LogReader.readFile(disk, file, frame -> early.add(EarlyRows.areIn(frame.content())));
    }
    return early.stream().filter(each -> each).count();
  }

  @Test
  void concurrentOnesReachTheFeedAndARestoreFromAnyReplica(@TempDir Path folder)
      throws IOException {
    create("event");
    nodes.warnings(0, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    String deposit = deposit("event", 1);
    CompletableFuture<?> loads =
        CompletableFuture.allOf(
            IntStream.range(0, 2)
                .mapToObj(round -> load("event", round))
                .map(sql ->
                    CompletableFuture.runAsync(() -> nodes.write(sql), Thread.ofPlatform()::start))
                .toArray(CompletableFuture[]::new));
    long deposits = 0;
    for (; !loads.isDone(); deposits++) {
      nodes.write(deposit);
    }
    loads.join();

    assertTrue(earlyRecords(nodes.shardLeader(1)) > 0);
    assertReplicated("event", 2 * ROWS);
    assertEquals(
        6_000 + deposits, cluster.read(0, "SELECT SUM(balance)::BIGINT FROM event_account"));
    LocalNodes.waitUntil(
        () -> nodes.run(0, "SELECT COUNT(*) FROM TABLE(CHANGES('event'))") == 2 * ROWS);
    List<Path> logs =
        IntStream.range(0, ShardedCluster.NODES)
            .mapToObj(node -> nodes.data(node).resolve("wal"))
            .toList();
    assertEquals(
        2 * ROWS, cluster.readRestored(0, folder, logs.reversed(), null, intactRows("event")));
  }

  @Test
  void concurrentOnesAcrossShardsTakeTurnsWithoutDeadlock() {
    create("joint");
    String accounts =
        "(VALUES (%s), (%s)) a (id)"
            .formatted(cluster.idOn("joint_account", 1), cluster.idOn("joint_account", 2));
    IntStream.range(0, 3)
        .mapToObj(round ->
            "INSERT INTO joint SELECT id, x, repeat(md5(x::TEXT), %s) FROM %s, generate_series(%s, %s) g (x)"
                .formatted(
                    NOTE_CHARACTERS / 32, accounts, round * FEW_ROWS + 1, (round + 1) * FEW_ROWS))
        .map(sql -> cluster.connect(0, "BEGIN", sql))
        .toList()
        .stream()
        .map(session ->
            ShardedCluster.inThread(() -> {
              try (session) {
                return state(session, "COMMIT");
              }
            }))
        .toList()
        .forEach(outcome -> assertEquals("", outcome.join()));
    assertReplicated("joint", 6 * FEW_ROWS);
  }

  @Test
  void everyNodeLearnsOfALongTransactionSoThatTheBalancerCanSpareItsLeader() {
    create("spared");
    ReplicaEngines engines = nodes.hosting(cluster.leadingNone(1)).engines();
    LocalNodes.waitUntil(() -> !engines.mayHaveLongTransactions(1));
    try (Session session = cluster.connect(0, "BEGIN", deposit("spared", 1))) {
      assertEquals(
          "55P03",
          assertThrows(DatabaseException.class, () -> engines.pause(1, OpenTransactions.SPARE))
              .code());
      LocalNodes.waitUntil(() -> engines.mayHaveLongTransactions(1));
      run(session, load("spared", 0) + " LIMIT 1000");
      run(session, "ROLLBACK");
      LocalNodes.waitUntil(() -> !engines.mayHaveLongTransactions(1));
    }
  }

  @Test
  void aFollowerThatRestartsBeforeTheCommitKeepsTheRows() {
    create("restarted");
    long committed = 0;
    // Before the second vote, and before the first participant logs its part.
    for (int message : List.of(2, 3)) {
      int coordinator = cluster.leadingNone(0, 1, 2);
      int follower =
          replicas().stream()
              .filter(node -> node != coordinator && node != nodes.shardLeader(1))
              .min(
                  Comparator.comparing(
                      node -> node == nodes.shardLeader(2) || node == nodes.leader()))
              .orElseThrow();
      try (Session session =
          cluster.connect(
              coordinator, "BEGIN", load("restarted", message), deposit("restarted", 2))) {
        cluster
            .faults(coordinator)
            .beforeMessage(
                message,
                () -> {
                  nodes.close(follower);
                  nodes.open(follower, 0, 1, 2, 3, 4);
                });
        String outcome = state(session, "COMMIT");
        cluster.faults(coordinator).beforeMessage(-1, () -> {});
        assertTrue(List.of("", "40001").contains(outcome), outcome);
        committed += outcome.isEmpty() ? ROWS : 0;
      }
      nodes.waitForShards(follower, ShardedCluster.SHARDS);
      assertReplicated("restarted", committed);
    }
    assertTrue(committed > 0);
  }

  @Test
  void rowsOfARefusedCommitNeitherAppearNorHoldUpTheNextOne() {
    create("refused");
    String account = Long.toString(cluster.idOn("refused_account", 1));
    try (Session loser =
        cluster.connect(
            0,
            "BEGIN ISOLATION LEVEL SERIALIZABLE",
            "SELECT SUM(balance)::BIGINT FROM refused_account WHERE id = " + account,
            load("refused", 0),
            deposit("refused", 2))) {
      try (Session winner =
          cluster.connect(
              0,
              "BEGIN ISOLATION LEVEL SERIALIZABLE",
              "SELECT COUNT(*) FROM refused",
              deposit("refused", 1))) {
        run(winner, "COMMIT");
      }
      assertEquals("40001", state(loser, "COMMIT"));
    }
    nodes.write(load("refused", 1));
    nodes.run(nodes.shardLeader(1), "CHECKPOINT");

    assertReplicated("refused", ROWS);
  }
}
