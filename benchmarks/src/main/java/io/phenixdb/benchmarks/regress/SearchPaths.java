package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.dataset.NearestNeighbours;
import io.phenixdb.benchmarks.dataset.RandomGraph;
import io.phenixdb.benchmarks.graph.GraphTables;
import io.phenixdb.benchmarks.vector.VectorTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** Nearest vectors, and walks in a graph. Statements end with the connection. */
final class SearchPaths {
  private static final int NEIGHBOURS = 10;
  private static final double LEAST_RECALL = 0.85;
  private static final Duration LONGEST_BUILD = Duration.ofMinutes(10);

  private final Connection connection;
  private final int shrink;

  /**
   * @param shrink by how much the work is divided
   */
  SearchPaths(Connection connection, int shrink) {
    this.connection = connection;
    this.shrink = shrink;
  }

  List<HotPath> load() throws SQLException {
    return List.of(nearest(), walk());
  }

  private HotPath nearest() throws SQLException {
    GaussianMixture mixture = GaussianMixture.of(64, 100, 42);
    float[][] vectors = mixture.draw(10_000 / shrink, 1);
    float[][] queries = mixture.draw(Math.max(10, 60 / shrink), 2);
    NearestNeighbours truth = NearestNeighbours.of(vectors, queries, NEIGHBOURS);
    VectorTable.create(connection, vectors);
    VectorTable.createIndex(connection);
    awaitIndex();
    PreparedStatement search =
        connection.prepareStatement(
            "SELECT id FROM sample ORDER BY embedding <-> ? FETCH APPROX FIRST 10 ROWS ONLY");
    return new HotPath(
        "vector search",
        () -> {
          double recall = 0;
          for (int i = 0; i < queries.length; i++) {
            recall += truth.recall(i, neighbours(search, queries[i])) / queries.length;
          }
          if (recall < LEAST_RECALL) {
            throw new IllegalStateException("the recall is " + recall);
          }
        });
  }

  private static int[] neighbours(PreparedStatement search, float[] query) throws SQLException {
    search.setObject(1, query);
    int[] ids = new int[NEIGHBOURS];
    int count = 0;
    try (ResultSet rows = search.executeQuery()) {
      while (rows.next()) {
        ids[count++] = rows.getInt(1);
      }
    }
    HotPath.expect(count, NEIGHBOURS);
    return ids;
  }

  private void awaitIndex() throws SQLException {
    long start = System.nanoTime();
    try (PreparedStatement unready =
        connection.prepareStatement("SELECT 1 FROM sys.vector_indexes WHERE state <> 'ready'")) {
      while (System.nanoTime() - start < LONGEST_BUILD.toNanos()) {
        try (ResultSet rows = unready.executeQuery()) {
          if (!rows.next()) {
            return;
          }
        }
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      }
    }
    throw new IllegalStateException("the vector index is not ready after " + LONGEST_BUILD);
  }

  /** Sums the ends of the walks of three edges from a vertex: a count would not follow them. */
  private HotPath walk() throws SQLException {
    RandomGraph graph = new RandomGraph(2_000 / shrink, 20_000 / shrink, 42);
    GraphTables.create(connection, graph, true);
    long[] ends = LongStream.range(0, graph.vertices()).toArray();
    long[] sums = oneEdgeMore(graph, oneEdgeMore(graph, oneEdgeMore(graph, ends)));
    PreparedStatement walk =
        connection.prepareStatement(
            "SELECT COALESCE(SUM(b), 0) FROM GRAPH_TABLE (social MATCH (a IS person WHERE a.id = ?)"
                + "-[IS knows]->{3}(b IS person) COLUMNS (b.id AS b))");
    return new HotPath(
        "graph walk",
        () -> {
          for (int vertex = 0; vertex < Math.max(1, graph.vertices() / 200); vertex++) {
            walk.setInt(1, vertex);
            HotPath.expect(walk, sums[vertex]);
          }
        });
  }

  private static long[] oneEdgeMore(RandomGraph graph, long[] sums) {
    long[] longer = new long[sums.length];
    for (int edge = 0; edge < graph.edges(); edge++) {
      longer[graph.source(edge)] += sums[graph.destination(edge)];
    }
    return longer;
  }
}
