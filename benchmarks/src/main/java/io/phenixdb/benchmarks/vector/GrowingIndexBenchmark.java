package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures latency during a tree build in an in-memory database: searches right after CREATE VECTOR
 * INDEX, and commits while the index doubles and is rebuilt.
 */
public final class GrowingIndexBenchmark implements Benchmark {
  private static final int DIMENSION = 128;
  private static final int NEIGHBOURS = 10;
  private static final int BATCH_ROWS = 100;

  /** Searches of a small index before, so that those of the large one run compiled. */
  private static final int WARM_UP_ROUNDS = 40;

  private static final int WARM_UP_VECTORS = 10_000;

  @Override
  public String name() {
    return "growing-index";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    int count = bench.scale().vectors();
    float[][] queries = mixture.draw(bench.scale().queries(), 44);
    if (!bench.scale().isQuick()) {
      warmUp(mixture.draw(WARM_UP_VECTORS, 43), queries);
    }
    List<Measurement> measurements = new ArrayList<>();
    try (Connection connection = SqlEngines.inMemory("growing", false).getFirst().connect();
        Statement statement = connection.createStatement()) {
      bench.say("loading " + count + " vectors");
      VectorTable.create(connection, mixture.draw(count, 43));
      long start = System.nanoTime();
      VectorTable.createIndex(connection);
      measurements.add(single("CREATE VECTOR INDEX", (System.nanoTime() - start) / 1e9, "s"));
      Latencies first = search(connection, queries);
      measurements.add(single("10-NN right after it, p50", first.micros(0.5), "us"));
      measurements.add(single("10-NN right after it, p99", first.micros(0.99), "us"));
      NumberedVectors.settle(statement);
      measurements.add(single("10-NN later, p50", search(connection, queries).micros(0.5), "us"));

      bench.say("inserting until it has doubled, and half as many again");
      float[][] added = mixture.draw(count * 3 / 2, 45);
      start = System.nanoTime();
      Latencies commits = insert(connection, added, count);
      double rate = added.length / ((System.nanoTime() - start) / 1e9);
      measurements.add(single("inserts while the index doubles", rate, "vectors/s"));
      String name = "a commit of " + BATCH_ROWS + " meanwhile, ";
      measurements.add(single(name + "p99", commits.micros(0.99) / 1e3, "ms"));
      measurements.add(single(name + "longest", commits.micros(1) / 1e3, "ms"));
    }
    return measurements;
  }

  private static Measurement single(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }

  private static void warmUp(float[][] vectors, float[][] queries) throws Exception {
    try (Connection connection = SqlEngines.inMemory("growing_warm", false).getFirst().connect()) {
      VectorTable.create(connection, vectors);
      VectorTable.createIndex(connection);
      for (int round = 0; round < WARM_UP_ROUNDS; round++) {
        search(connection, queries);
      }
    }
  }

  private static Latencies search(Connection connection, float[][] queries) throws SQLException {
    long[] nanos = new long[queries.length];
    try (PreparedStatement select = VectorTable.select(connection, NEIGHBOURS)) {
      for (int i = 0; i < queries.length; i++) {
        long start = System.nanoTime();
        VectorTable.ids(select, queries[i], NEIGHBOURS);
        nanos[i] = System.nanoTime() - start;
      }
    }
    return Latencies.of(List.of(nanos));
  }

  /** Inserts without a pause; each batch is a transaction. */
  private static Latencies insert(Connection connection, float[][] vectors, int firstId)
      throws SQLException {
    long[] nanos = new long[vectors.length / BATCH_ROWS];
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO sample (id, embedding) VALUES (?, ?)")) {
      for (int batch = 0; batch < nanos.length; batch++) {
        for (int i = batch * BATCH_ROWS; i < (batch + 1) * BATCH_ROWS; i++) {
          insert.setInt(1, firstId + i);
          insert.setObject(2, vectors[i]);
          insert.addBatch();
        }
        long start = System.nanoTime();
        insert.executeBatch();
        nanos[batch] = System.nanoTime() - start;
      }
    }
    return Latencies.of(List.of(nanos));
  }
}
