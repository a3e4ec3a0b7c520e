package io.phenixdb.benchmarks.graph;

import io.phenixdb.benchmarks.dataset.TopicEmbeddings;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.OpenLoop;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.benchmarks.vector.EmbeddingsBenchmark;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The ten nearest of 300,000 chunks, two hops with a condition, and the best twenty by distance, in
 * one statement. A row policy hides a tenth of the chunks, and another connection writes 1,000
 * edges a second.
 */
public final class GraphRagBenchmark implements Benchmark {
  private static final int DIMENSION = 384;
  private static final int DEGREE = 7;
  private static final int RESULTS = 20;
  private static final int EDGES_A_COMMIT = 10;
  private static final String QUERY =
      """
      WITH seed AS (SELECT id FROM chunk ORDER BY embedding <=> ? LIMIT 10)
      SELECT DISTINCT found.* FROM seed, GRAPH_TABLE (knowledge
        MATCH (a WHERE a.id = seed.id)-[e WHERE e.confidence > 0.5]->{1,2}(b)
        COLUMNS (b.id, b.embedding <=> ? AS distance)) AS found
      ORDER BY distance LIMIT 20\
      """;

  @Override
  public String name() {
    return "graphrag";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int chunks = quick ? 1_000 : 300_000;
    SqlEngine engine = SqlEngines.phenixOnDisk(bench.newDirectory("graphrag"));
    TopicEmbeddings vectors = new TopicEmbeddings(DIMENSION);
    try (Connection writer = engine.connect();
        Connection reader = engine.connect()) {
      bench.say("loading");
      load(writer, vectors.draw(chunks, 1));
      SqlEngine.execute(reader, "SET ROLE reader");
      bench.say("searching");
      long warmup = quick ? 50 : 20_000;
      long measured = quick ? 200 : 60_000;
      Latencies times;
      try (ExecutorService thread = Executors.newSingleThreadExecutor();
          PreparedStatement insert = writer.prepareStatement("INSERT INTO link VALUES (?, ?, ?)");
          PreparedStatement query = reader.prepareStatement(QUERY)) {
        OpenLoop commits = new OpenLoop(1_000.0 / EDGES_A_COMMIT, warmup, measured);
        Future<?> writing = thread.submit(() -> commits.measure(List.of(write(insert, chunks))));
        times = repeat(search(query, vectors.draw(1_000, 2)), warmup, measured);
        var unused = writing.get();
      }
      return List.of(
          Measurement.single("GraphRAG, p50", SqlEngines.PHENIX, times.micros(0.5) / 1e3, "ms"),
          Measurement.single("GraphRAG, p99", SqlEngines.PHENIX, times.micros(0.99) / 1e3, "ms")
              .withGoal(Goal.atMost(5)));
    }
  }

  private static void load(Connection connection, float[][] vectors) throws Exception {
    SqlEngine.execute(
        connection,
        "CREATE TABLE chunk (id INT PRIMARY KEY, tenant INT, embedding VECTOR(" + DIMENSION + "))",
        "CREATE TABLE link (a INT, b INT, confidence DOUBLE PRECISION)");
    GraphTables.insert(
        connection,
        "INSERT INTO chunk VALUES (?, ?, ?)",
        vectors.length,
        (statement, row) -> {
          statement.setInt(1, row);
          statement.setInt(2, row % 10);
          statement.setObject(3, vectors[row]);
        });
    Random random = new Random(3);
    GraphTables.insert(
        connection,
        "INSERT INTO link VALUES (?, ?, ?)",
        DEGREE * vectors.length,
        (statement, _) -> bindEdge(statement, random, vectors.length));
    SqlEngine.execute(
        connection,
        "CREATE VECTOR INDEX chunk_embedding ON chunk (embedding) DISTANCE COSINE",
        "CREATE PROPERTY GRAPH knowledge VERTEX TABLES (chunk) EDGE TABLES"
            + " (link SOURCE KEY (a) REFERENCES chunk DESTINATION KEY (b) REFERENCES chunk)",
        "CREATE ROLE reader",
        "GRANT SELECT ON chunk, link TO reader",
        "GRANT SELECT ON PROPERTY GRAPH knowledge TO reader",
        "ALTER TABLE chunk ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY others ON chunk USING (tenant <> 0)",
        "ANALYZE");
    EmbeddingsBenchmark.awaitReady(connection);
  }

  private static void bindEdge(PreparedStatement insert, Random random, int chunks)
      throws SQLException {
    insert.setInt(1, random.nextInt(chunks));
    insert.setInt(2, random.nextInt(chunks));
    insert.setDouble(3, random.nextDouble());
  }

  private static Operation write(PreparedStatement insert, int chunks) {
    Random random = new Random(4);
    return () -> {
      for (int i = 0; i < EDGES_A_COMMIT; i++) {
        bindEdge(insert, random, chunks);
        insert.addBatch();
      }
      insert.executeBatch();
    };
  }

  private static Operation search(PreparedStatement query, float[][] questions) {
    Random random = new Random(5);
    return () -> {
      float[] question = questions[random.nextInt(questions.length)];
      query.setObject(1, question);
      query.setObject(2, question);
      int found = 0;
      try (ResultSet rows = query.executeQuery()) {
        for (; rows.next(); found++) {
          if (rows.getInt(1) % 10 == 0) {
            throw new IllegalStateException("the policy does not hide chunk " + rows.getInt(1));
          }
        }
      }
      GraphClock.requireEqual("GraphRAG", SqlEngines.PHENIX, RESULTS, found);
    };
  }

  /** The times of one client that asks again as soon as it has an answer. */
  private static Latencies repeat(Operation operation, long warmupMillis, long measuredMillis)
      throws Exception {
    long begin = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(warmupMillis);
    long end = begin + TimeUnit.MILLISECONDS.toNanos(measuredMillis);
    LongStream.Builder nanos = LongStream.builder();
    long start;
    do {
      start = System.nanoTime();
      operation.run();
      if (start - begin >= 0) {
        nanos.add(System.nanoTime() - start);
      }
    } while (start - end < 0);
    return Latencies.of(List.of(nanos.build().toArray()));
  }
}
