package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader tunes for the statements of all nodes. */
@Tag("long")
class ClusterTuningTest {
  @TempDir private Path folder;

  private static void readUntil(LocalNodes nodes, int follower, String outcomes) {
    String decided = "SELECT count(*) FROM sys.decisions WHERE outcome IN (" + outcomes + ")";
    LocalNodes.waitUntil(() -> {
      assertEquals(7, nodes.run(follower, "SELECT id FROM t WHERE lower(mail) = 'm7'"));
      return nodes.run(nodes.leader(), decided) > 0;
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIndexIsBuiltForReadsOnAFollowerAndFailsNoTransaction(boolean sharded) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(2_000);
      nodes.openTogether(0, 1, 2);
      if (sharded) {
        nodes.write("ALTER DATABASE ADD SHARDS 1");
        nodes.write("ALTER DATABASE SET shard_balancing = off");
        nodes.waitForShards(0, 1);
      }
      nodes.write(
          "CREATE TABLE t (id INT PRIMARY KEY, mail TEXT)"
              + (sharded ? " DISTRIBUTED BY (id)" : ""));
      nodes.write("INSERT INTO t SELECT i, 'M' || i FROM generate_series(1, 60000) i");
      int leader = nodes.leader();
      int follower = (leader + 1) % 3;
      nodes.waitForCount(follower, "t", 60_000);
      try (Session writer = nodes.database(sharded ? follower : leader).connect("me")) {
        LocalNodes.run(writer, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        LocalNodes.run(writer, "SELECT count(*) FROM t WHERE id = 1");
        nodes.write("UPDATE t SET mail = 'moved' WHERE id = 2");
        nodes.run(leader, "ALTER SYSTEM SET auto_tune = on");
        readUntil(nodes, follower, "'trying', 'failed'");
        LocalNodes.run(writer, "UPDATE t SET mail = 'changed' WHERE id = 1");
        LocalNodes.run(writer, "COMMIT");
      }
      readUntil(nodes, follower, "'kept'");

      String built = "SELECT count(*) FROM sys.indexes WHERE index_name = 't_mail_auto'";
      assertEquals(1, nodes.run(follower, built));
      String counted = "SELECT count(*) FROM pg_stat_statements WHERE query LIKE 'SELECT id%'";
      assertEquals(0, nodes.run(leader, counted));
    }
  }
}
