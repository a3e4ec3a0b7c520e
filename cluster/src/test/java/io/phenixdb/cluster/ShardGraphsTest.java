package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Property graphs on the nodes of a cluster with shards. */
@Tag("long")
class ShardGraphsTest extends ShardedClusterFixture {
  /** The vertices 1 to 20, and an edge from vertex 1 to each other one. */
  private void createStar(String name, String distribution, String options) {
    nodes.write("CREATE TABLE %s_v (id INT PRIMARY KEY, n INT) %s".formatted(name, distribution));
    nodes.write("CREATE TABLE %s_e (id INT PRIMARY KEY, s INT) %s".formatted(name, distribution));
    nodes.write("INSERT INTO %s_v SELECT x, x FROM generate_series(1, 20) g (x)".formatted(name));
    nodes.write("INSERT INTO %s_e SELECT x, 1 FROM generate_series(2, 20) g (x)".formatted(name));
    nodes.write(
        "CREATE PROPERTY GRAPH %1$s VERTEX TABLES (%1$s_v) EDGE TABLES (%1$s_e SOURCE KEY (s) REFERENCES %1$s_v DESTINATION KEY (id) REFERENCES %1$s_v %2$s)"
            .formatted(name, options));
  }

  @ParameterizedTest
  @CsvSource({"ordinary, ''", "copied, DISTRIBUTED REPLICATED", "hashed, DISTRIBUTED BY (id)"})
  void allNodesTeachAGraphAndSeeWhatItHasLearned(String name, String distribution) {
    createStar(name, distribution, "WITH (PROBABILITY LEARNED)");
    String used =
        "SELECT COUNT(*) FROM sys.learned_edges WHERE times_used > 0 AND edge_table = '%s_e'"
            .formatted(name);
    // A node may not have the latest edges or counts yet, so the reads are repeated.
    waitUntil(() -> {
      for (int node = 0; node < ShardedCluster.NODES; node++) {
        try (Session session = cluster.connect(node)) {
          run(session, "SELECT CAST(n AS BIGINT) FROM %s_v WHERE id = 1".formatted(name));
          run(
              session,
              "SELECT CAST(n AS BIGINT) FROM %s_v WHERE id = %d".formatted(name, 2 + node));
        }
        nodes.database(node).engine().learnFromReads();
      }
      return cluster.read(nodes.leader(), used) == ShardedCluster.NODES;
    });
    String likely =
        "SELECT SUM(id) FROM GRAPH_TABLE (%s MATCH (x)-[e]->(y) COLUMNS (e.id AS id, EDGE_PROBABILITY(e) AS p)) WHERE p > (SELECT MIN(probability) + 1e-6 FROM sys.learned_edges WHERE edge_table = '%s_e')"
            .formatted(name, name);
    for (int node = 0; node < ShardedCluster.NODES; node++) {
      assertEquals(2 + 3 + 4 + 5 + 6, cluster.read(node, likely), "node " + node);
    }
  }

  @Test
  void aNodeSeesEdgesThatOtherNodesHaveLoadedFromCheckpoints() {
    createStar("star", "DISTRIBUTED BY (id)", "");
    String paths =
        "SELECT COUNT(*) FROM GRAPH_TABLE (star MATCH ANY SHORTEST (x WHERE x.id = 1)-[e]->+(y) COLUMNS (1 AS one))";
    int reader =
        IntStream.range(0, ShardedCluster.NODES)
            .filter(node -> !nodes.shards(0).replicas(1).contains("n" + (node + 1)))
            .findFirst()
            .orElseThrow();
    long removed = cluster.idOn("star_e", 1);
    restartAllBut(reader);
    assertEquals(19, cluster.read(reader, paths));
    nodes.write("DELETE FROM star_e WHERE id = " + removed);
    restartAllBut(reader);
    assertEquals(18, cluster.read(reader, paths));
  }

  @Test
  void anUnchangedGraphCostsOneRequestForEachNodeAndChangesAreSeen() {
    createStar("kept", "DISTRIBUTED BY (id)", "");
    String paths =
        "SELECT COUNT(*) FROM GRAPH_TABLE (kept MATCH ANY SHORTEST (x WHERE x.id = 1)-[e]->+(y) COLUMNS (1 AS one))";
    int reader = cluster.leadingNone(1, 2, 3);
    try (Session session = cluster.connect(reader);
        Session old = cluster.connect(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ", paths)) {
      int fewest =
          IntStream.range(0, 20)
              .map(_ -> cluster.faults(reader).count(() -> assertEquals(19, run(session, paths))))
              .min()
              .orElseThrow();
      // A request and its end for each of up to three leaders, and six to find the start vertex.
      assertTrue(fewest <= 2 * 3 + 6, fewest + " messages");

      run(session, "BEGIN");
      run(session, "DELETE FROM kept_e WHERE id = 7");
      assertEquals(18, run(session, paths));
      assertEquals(19, cluster.read(reader, paths));
      run(session, "COMMIT");
      assertEquals(18, run(session, paths));
      assertEquals(19, run(old, paths));
      assertEquals(18, run(session, paths));
    }
  }

  private void restartAllBut(int survivor) {
    int[] others = IntStream.range(0, ShardedCluster.NODES).filter(n -> n != survivor).toArray();
    IntStream.of(others).forEach(node -> nodes.run(node, "CHECKPOINT"));
    IntStream.of(others).forEach(nodes::close);
    nodes.openTogether(others);
    nodes.waitForShards(survivor, ShardedCluster.SHARDS);
  }
}
