package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas with rows are copied, repaired and replaced. */
@Tag("long")
class ShardRepairTest {
  private static final String SECRET = "nobody-may-read-this";
  private static final String CREATE =
      "CREATE TABLE s.t (id BIGINT PRIMARY KEY, note VARCHAR) DISTRIBUTED BY (id)";

  @TempDir private Path folder;
  private LocalNodes nodes;
  private int rows;

  @BeforeEach
  void prepare() throws IOException {
    nodes = new LocalNodes(folder, 4, 16);
    nodes.useElectionMillis(1500);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void encryptedReplicasAreRepairedOneByOne() throws IOException {
    for (int node = 0; node < 3; node++) {
      nodes.useKey(
          node,
          Files.writeString(
              folder.resolve(node + ".key"), Base64.getEncoder().encodeToString(new byte[32])));
    }
    start(2);
    nodes.write("DROP SCHEMA s CASCADE");
    createTable();
    int ill = (nodes.leader() + 1) % 3;
    Path replica = Sharding.folder(nodes.data(ill), 1);
    Path untouched = Files.createFile(Sharding.folder(nodes.data(ill), 2).resolve("marker"));
    for (String damaged : List.of(ManifestFile.NAME, "cluster/JOINED", "raft-meta")) {
      nodes.close(ill);
      Files.writeString(
          nodes.files(ill, "").stream()
              .filter(file -> file.startsWith(replica) && file.endsWith(damaged))
              .findFirst()
              .orElseThrow(),
          "damaged");
      nodes.open(ill, 0, 1, 2);
      insertAndCompare(ill, 2);
      assertTrue(Files.exists(untouched), damaged);
      assertEquals(0, nodes.database(ill).engine().health().renewals(), damaged);
    }

    nodes.close(ill);
    Files.writeString(nodes.data(ill).resolve(ManifestFile.NAME), "damaged");
    nodes.open(ill, 0, 1, 2);
    insertAndCompare(ill, 2);
    assertTrue(Files.exists(untouched));

    nodes.close(ill);
    FileTrees.delete(nodes.data(ill));
    nodes.open(ill, 0, 1, 2);
    insertAndCompare(ill, 2);
    nodes.close();
    for (Path file : nodes.files(ill, "")) {
      assertFalse(
          Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET), file::toString);
    }
  }

  @Test
  void aNodeIsNotOpenedForWritingOutsideOfItsCluster() throws IOException {
    start(1);
    int stopped = (nodes.leader() + 1) % 3;
    nodes.close(stopped);
    assertEquals(
        "55000",
        assertThrows(
                DatabaseException.class,
                () -> EmbeddedDatabase.open(DatabaseOptions.at(nodes.data(stopped))).close())
            .code());
    nodes.open(stopped, 0, 1, 2);
    insertAndCompare(stopped, 1);
  }

  @Test
  void aReplicaThatIsTooFarBehindIsCopiedAndADeadOneIsReplaced() throws IOException {
    start(1);
    int away = (nodes.leader() + 1) % 3;
    nodes.close(away);
    Path replaced = Files.createFile(Sharding.folder(nodes.data(away), 1).resolve("marker"));
    for (int i = 0; i < 100; i++) {
      nodes.write("INSERT INTO s.t VALUES (%d, REPEAT('%d', 30000))".formatted(++rows, rows));
    }
    nodes.open(away, 0, 1, 2);
    insertAndCompare(away, 1);
    assertFalse(Files.exists(replaced));

    addFourthNode();
    nodes.close(away);
    nodes.write("ALTER DATABASE SET shard_replace_seconds = 1");
    waitUntil(() -> nodes.shards(3).replicas(1).contains("n4"));
    insertAndCompare(3, 1);
    nodes.waitForCount(
        3,
        "sys.shard_moves WHERE to_node = 'n4' AND failure IS NULL AND reason LIKE '%out of service%'",
        1);
    nodes.open(away, 0, 1, 2);
    waitUntil(() -> !Files.exists(Sharding.folder(nodes.data(away), 1)));
  }

  @Test
  void aMoveThatCannotStoreItsCopyChangesNothing() throws IOException {
    start(1);
    addFourthNode();
    Path obstacle = Files.createFile(nodes.data(3).resolve(Sharding.FOLDER));
    String move =
        "ALTER DATABASE MOVE SHARD 1 FROM '%s' TO 'n4'"
            .formatted(nodes.address(nodes.shardLeader(1)).id());
    assertEquals(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        assertThrows(DatabaseException.class, () -> nodes.write(move)).state());
    assertEquals(1, nodes.run(0, "SELECT COUNT(*) FROM sys.shards WHERE replicas = 'n1, n2, n3'"));

    Files.delete(obstacle);
    int leader = nodes.leader();
    CompletableFuture<?> moving =
        CompletableFuture.runAsync(() -> nodes.run(leader, move), Thread::startVirtualThread);
    while (!moving.isDone()) {
      nodes.write(insert());
    }
    moving.join();
    insertAndCompare(3, 1);
    assertTrue(nodes.shards(3).replicas(1).contains("n4"));
  }

  @Test
  void readsAddAListenerThatSurvivesARestart() {
    start(1);
    addFourthNode();
    nodes.write("ALTER DATABASE SET shard_copy_reads = 1");
    waitUntil(() ->
        nodes.run(0, "SELECT MAX(id) FROM s.t") > 0 && nodes.shards(0).replicas(1).size() == 4);
    insertAndCompare(3, 1);
    nodes.close(3);
    nodes.open(3, 0, 3);
    insertAndCompare(3, 1);
    nodes.waitForCount(0, "sys.shard_replicas WHERE role = 'listener'", 1);
    nodes.write("ALTER DATABASE SET max_copies = 3");
    waitUntil(() -> !Files.exists(Sharding.folder(nodes.data(3), 1)));
  }

  @Test
  void aDatabaseBringsItsShardsIntoAClusterWhoseFounderIsThenReplaced() {
    try (Database alone =
            EmbeddedDatabase.open(new DatabaseOptions(StorageOptions.at(nodes.data(0)), 64 << 20));
        Session session = alone.connect("me")) {
      List.of("ALTER DATABASE ADD SHARDS 2", "CREATE SCHEMA s", CREATE, insert())
          .forEach(sql -> LocalNodes.run(session, sql));
    }
    nodes.openTogether(0, 1, 2);
    nodes.waitForShards(1, 2);
    insertAndCompare(1, 2);
    nodes.close(0);
    nodes.open(3, 1, 3);
    nodes.write(
        "ALTER DATABASE REPLACE NODE 'n1' WITH 'n4' AT '" + nodes.address(3).address() + "'");
    insertAndCompare(3, 2);
    nodes.waitForCount(3, "sys.shards WHERE replicas = 'n2, n3, n4'", 3);
  }

  private void start(int shards) {
    nodes.openTogether(0, 1, 2);
    nodes.write("ALTER DATABASE ADD SHARDS " + shards);
    createTable();
  }

  private void createTable() {
    rows = 0;
    List.of("CREATE SCHEMA s", CREATE, insert()).forEach(nodes::write);
  }

  private void addFourthNode() {
    nodes.open(3, 0, 3);
    nodes.write("ALTER DATABASE ADD NODE 'n4' AT '" + nodes.address(3).address() + "'");
  }

  private String insert() {
    rows += 50;
    return "INSERT INTO s.t SELECT x, '%s' FROM generate_series(%d, %d) AS g (x)"
        .formatted(SECRET, rows - 49, rows);
  }

  /** Writes more rows, and waits until a node that has a replica of every shard holds all rows. */
  private void insertAndCompare(int node, int shards) {
    nodes.write(insert());
    waitUntil(() -> {
      LockSupport.parkNanos(100_000_000); // Each survey asks all nodes.
      List<ShardReplica> own =
          nodes.shards(node).survey().stream()
              .filter(
                  replica -> replica.shard() > 0 && replica.node().equals(nodes.address(node).id()))
              .toList();
      return own.size() == shards
          && own.stream().mapToLong(replica -> replica.usage().rows()).sum() == rows;
    });
    nodes.waitForCount(node, "s.t", rows);
  }
}
