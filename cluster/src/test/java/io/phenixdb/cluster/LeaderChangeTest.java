package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.table.state.HybridClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What sessions on a former leader may still do. */
@Tag("long")
class LeaderChangeTest {
  @TempDir private Path folder;

  private static void start(LocalNodes nodes, boolean sharded) {
    nodes.useElectionMillis(2_000);
    nodes.openTogether(0, 1, 2);
    if (sharded) {
      nodes.write("ALTER DATABASE ADD SHARDS 1");
      nodes.write("ALTER DATABASE SET shard_balancing = off");
      nodes.waitForShards(0, 1);
    }
    nodes.write("CREATE TABLE cart (id INT PRIMARY KEY)" + (sharded ? " DISTRIBUTED BY (id)" : ""));
    nodes.write("INSERT INTO cart VALUES (1), (2), (3)");
  }

  private static Session connect(LocalNodes nodes, String... statements) {
    Session session = nodes.database(nodes.leader()).connect("me");
    Stream.of(statements).forEach(sql -> run(session, sql));
    return session;
  }

  private static void moveLeader(LocalNodes nodes, int to) {
    RaftPeerId next = RaftPeerId.valueOf(nodes.address(to).id());
    LocalNodes.waitUntil(() -> {
      int leader = nodes.leader();
      if (leader != to) {
        assertDoesNotThrow(() -> nodes.log(leader).client().handOver(next, 10_000))
            .handle((_, _) -> true)
            .join();
      }
      return leader == to;
    });
  }

  private static String lock(String call) {
    return "SELECT CASE WHEN pg_" + call + " THEN 1 ELSE 0 END";
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlySessionsWithStateAtTheLeaderEnd(boolean sharded) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      start(nodes, sharded);
      int first = nodes.leader();
      List<Session> ending =
          List.of(
              connect(nodes, "CREATE TEMPORARY TABLE cart (id INT)"),
              connect(nodes, "BEGIN", "CREATE TEMPORARY TABLE cart AS SELECT 9 AS id", "COMMIT"),
              connect(nodes, "CREATE TEMPORARY VIEW cart AS SELECT 9 AS id"),
              connect(nodes, "CREATE TEMPORARY SEQUENCE ticket"),
              connect(nodes, lock("try_advisory_lock(1)")),
              connect(nodes, lock("try_advisory_lock_shared(2)")));
      List<Session> staying =
          List.of(
              connect(nodes),
              connect(nodes, "CREATE TEMPORARY TABLE cart (id INT)", "DISCARD TEMP"),
              connect(nodes, lock("try_advisory_xact_lock(3)")),
              connect(nodes, lock("try_advisory_lock(3)"), lock("advisory_unlock(3)")));
      Session idle = connect(nodes, lock("try_advisory_lock(4)"));
      Session writing =
          connect(
              nodes,
              "BEGIN",
              "SET LOCAL lock_timeout = 5000",
              lock("try_advisory_xact_lock(5)"),
              "DELETE FROM cart");

      moveLeader(nodes, (first + 1) % 3);
      assertEquals("57P01", state(writing, "COMMIT"));
      for (Session session : ending) {
        assertFalse(session.isOpen());
        assertEquals("57P01", state(session, "DELETE FROM cart"));
        assertEquals("57P01", state(session, "SELECT COUNT(*) FROM cart"));
      }
      staying.forEach(session -> assertEquals(3, run(session, "SELECT COUNT(*) FROM cart")));

      moveLeader(nodes, first);
      assertFalse(idle.isOpen());
      LocalNodes.waitUntil(() -> run(staying.getLast(), lock("try_advisory_lock(4)")) == 1);
      assertEquals("", state(staying.getLast(), "DELETE FROM cart"));
    }
  }

  @Test
  void aLeaderWithoutALeaseAnswersNoKeyLookupAndGrantsNoLock() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      start(nodes, true);
      nodes.write("CREATE TABLE dial (id INT PRIMARY KEY)");
      int leader = nodes.leader();
      Session session = connect(nodes);
      StorageEngine engine = nodes.database(leader).engine();
      TableDefinition table =
          engine.catalog().tables().values().stream()
              .filter(each -> each.name().name().equals("dial"))
              .findFirst()
              .orElseThrow();
      PointReader reader =
          engine.pointReader(engine.catalog(), table, List.of(0), new int[] {0}, 0);
      ColumnVector[] row = new ColumnVector[1];
      LocalNodes.waitUntil(() -> reader.read(null, 1, row) == PointReader.ABSENT);

      nodes.close((leader + 1) % 3);
      nodes.close((leader + 2) % 3);
      long expired = engine.clock() + HybridClock.span(300);
      LocalNodes.waitUntil(() -> engine.clock() > expired);
      assertEquals(PointReader.UNDECIDED, reader.read(null, 1, row));
      assertNotEquals("", state(session, lock("try_advisory_lock(1)")));
    }
  }

  @Test
  void withoutAQuorumStatementsTimeOutAndStaleReadsGoOn() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      start(nodes, true);
      int last = nodes.leader();
      Session current = connect(nodes);
      Session stale = connect(nodes, "SET max_staleness = '1h'");
      assertEquals(3, run(stale, "SELECT COUNT(*) FROM cart"));
      nodes.close((last + 1) % 3);
      nodes.close((last + 2) % 3);
      run(current, "SET statement_timeout = '1s'");
      LocalNodes.waitUntil(() -> state(current, "SELECT COUNT(*) FROM cart").equals("57014"));
      LocalNodes.waitUntil(() -> state(current, "UPDATE cart SET id = id + 9").equals("57014"));

      assertEquals(3, run(stale, "SELECT COUNT(*) FROM cart"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderWithoutAQuorumRefusesNewPrimaryConnections(boolean sharded) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      start(nodes, sharded);
      int leader = nodes.leader();
      assertEquals("", state(connect(nodes), "SET require_leader = on"));
      Session late = connect(nodes);
      nodes.close((leader + 1) % 3);
      nodes.close((leader + 2) % 3);
      assertEquals("25006", state(late, "SET require_leader = on"));
    }
  }

  @Test
  void batchesAndCommandsTimeOutWhileAShardHasNoLeader() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 5, 4096)) {
      nodes.useElectionMillis(2_000);
      nodes.openTogether(0, 1, 2, 3, 4);
      nodes.write("ALTER DATABASE ADD SHARDS 1");
      nodes.write("CREATE TABLE cart (id INT PRIMARY KEY) DISTRIBUTED BY (id)");
      int leader = nodes.leader();
      Session session = connect(nodes, "SET statement_timeout = '1s'");
      List<String> voters = nodes.database(leader).engine().shards().replicas(1);
      IntStream.range(0, 5)
          .filter(node -> node != leader && voters.contains(nodes.address(node).id()))
          .limit(2)
          .forEach(nodes::close);
      LocalNodes.waitUntil(() -> state(session, "SELECT SUM(id) FROM cart").equals("57014"));

      Path file = Files.writeString(folder.resolve("cart.csv"), "1\n2\n");
      for (String sql :
          List.of(
              "EXPLAIN ANALYZE SELECT SUM(id) FROM cart",
              "COPY cart FROM '" + file + "'",
              "CREATE INDEX ON cart (id)",
              "TRUNCATE cart",
              "CREATE TABLE other (id INT)")) {
        assertEquals("57014", state(session, sql), sql);
      }
      try (var insert = session.prepare("INSERT INTO cart VALUES (?)")) {
        assertEquals(
            "57014",
            assertThrows(
                    BatchFailure.class, () -> insert.executeBatch(List.of(List.of(1), List.of(2))))
                .failure()
                .code());
      }
    }
  }
}
