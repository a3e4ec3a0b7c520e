package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.integrations.testing.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subscription of PostgreSQL 18 follows a cluster whose leader is killed. */
@Tag("long")
class ClusterSubscriptionTest {
  @TempDir Path folder;

  private ServerProcess node(int id, String peers) throws IOException {
    return new ServerProcess(
        folder.resolve("node" + id), "--node-id", Integer.toString(id), "--cluster-peers", peers);
  }

  @Test
  void theSlotContinuesOnTheNewLeader() throws Exception {
    String peers =
        IntStream.rangeClosed(1, 3)
            .mapToObj(id -> id + "=127.0.0.1:" + ServerProcess.freePort())
            .collect(Collectors.joining(","));
    try (TestPostgres postgres = SubscriptionTest.startSubscriber();
        ServerProcess a = node(1, peers);
        ServerProcess b = node(2, peers);
        ServerProcess c = node(3, peers)) {
      List<ServerProcess> nodes = List.of(a, b, c);
      ServerProcess leader = leader(nodes);
      Endpoint source =
          new Endpoint(
              "jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s,127.0.0.1:%s/shop?user=postgres&targetServerType=primary&hostRecheckSeconds=0"
                  .formatted(a.port, b.port, c.port));
      Endpoint copy = new Endpoint(postgres.url("postgres"));
      copy.run(Writers.TABLES);
      source.run(Writers.TABLES);
      source.run(Writers.FILL, "CREATE PUBLICATION shop FOR ALL TABLES");
      copy.run(
          "CREATE SUBSCRIPTION copy CONNECTION 'host=127.0.0.1,127.0.0.1,127.0.0.1 port=%s,%s,%s dbname=shop user=postgres target_session_attrs=primary' PUBLICATION shop"
              .formatted(a.port, b.port, c.port));
      Endpoint follower = nodes.get((nodes.indexOf(leader) + 1) % 3).ready();
      assertEquals(
          "25006",
          assertThrows(SQLException.class, () -> new SlotClient(follower, "copy", 0, "shop"))
              .getSQLState());
      try (Writers writers = new Writers(source)) {
        writers.await(300);
        leader.close();
        writers.await(300);
      }
      SubscriptionTest.assertEqualTables(source, copy, "account", "entry");
    }
  }

  private static ServerProcess leader(List<ServerProcess> nodes) throws IOException, SQLException {
    while (true) {
      for (ServerProcess node : nodes) {
        if (node.ready().value("SELECT pg_is_in_recovery()").equals("f")) {
          return node;
        }
      }
      Endpoint.pause();
    }
  }
}
