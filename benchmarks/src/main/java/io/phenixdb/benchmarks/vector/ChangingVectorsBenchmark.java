package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.dataset.NearestNeighbours;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/**
 * A database on disk whose vectors change: three in ten are replaced while another connection
 * searches; recall and time of a search before and after, how fast the new ones came, and how long
 * the database takes to open with its index and without.
 */
public final class ChangingVectorsBenchmark implements Benchmark {
  private static final int DIMENSION = 128;
  private static final int NEIGHBOURS = 10;
  private static final int BATCH_ROWS = 1_000;

  @Override
  public String name() {
    return "changing-vectors";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    int count = bench.scale().vectors();
    int replaced = count * 3 / 10;
    float[][] vectors = mixture.draw(count, 43);
    float[][] queries = mixture.draw(bench.scale().queries(), 44);
    SqlEngine engine = SqlEngines.phenixOnDisk(bench.newDirectory("changing"));
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      bench.say("loading " + count + " vectors");
      VectorTable.create(connection, vectors);
      long start = System.nanoTime();
      VectorTable.createIndex(connection);
      NumberedVectors.settle(statement);
      measurements.add(seconds("index built and measured", start));
      search(connection, "before", vectors, queries, measurements);

      bench.say("replacing " + replaced + " vectors");
      float[][] added = mixture.draw(replaced, 45);
      replace(engine, connection, added, queries, measurements);
      System.arraycopy(added, 0, vectors, 0, replaced);
      NumberedVectors.settle(statement);
      search(connection, "after three in ten were replaced", vectors, queries, measurements);
    }
    bench.say("opening");
    long start = System.nanoTime();
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      measurements.add(seconds("opening with the index", start));
      statement.execute("DROP INDEX sample_embedding");
    }
    start = System.nanoTime();
    try (Connection connection = engine.connect()) {
      measurements.add(seconds("opening without the index", start));
      search(connection, "without an index", vectors, queries, measurements);
    }
    return measurements;
  }

  private static Measurement seconds(String name, long start) {
    return Measurement.single(name, SqlEngines.PHENIX, (System.nanoTime() - start) / 1e9, "s");
  }

  /** Deletes and inserts in one connection while another searches. */
  private static void replace(
      SqlEngine engine,
      Connection connection,
      float[][] added,
      float[][] queries,
      List<Measurement> measurements)
      throws Exception {
    try (ExecutorService other = Executors.newSingleThreadExecutor();
        Connection searching = engine.connect()) {
      Future<Double> rate = other.submit(() -> replace(connection, added));
      LongStream.Builder nanos = LongStream.builder();
      try (PreparedStatement select = VectorTable.select(searching, NEIGHBOURS)) {
        for (int i = 0; !rate.isDone(); i++) {
          long start = System.nanoTime();
          VectorTable.ids(select, queries[i % queries.length], NEIGHBOURS);
          nanos.add(System.nanoTime() - start);
        }
      }
      measurements.add(
          Measurement.single(
              "vectors replaced while others search", SqlEngines.PHENIX, rate.get(), "vectors/s"));
      Latencies latencies = Latencies.of(List.of(nanos.build().toArray()));
      measurements.add(
          Measurement.single(
              "10-NN meanwhile, p50", SqlEngines.PHENIX, latencies.micros(0.5), "us"));
      measurements.add(
          Measurement.single(
              "10-NN meanwhile, p99", SqlEngines.PHENIX, latencies.micros(0.99), "us"));
    }
  }

  private static double replace(Connection connection, float[][] added) throws SQLException {
    long start = System.nanoTime();
    connection.setAutoCommit(false);
    try (PreparedStatement update =
        connection.prepareStatement("UPDATE sample SET embedding = ? WHERE id = ?")) {
      for (int id = 0; id < added.length; id++) {
        update.setObject(1, added[id]);
        update.setInt(2, id);
        update.addBatch();
        if ((id + 1) % BATCH_ROWS == 0 || id + 1 == added.length) {
          update.executeBatch();
          connection.commit();
        }
      }
    } finally {
      connection.setAutoCommit(true);
    }
    return added.length / ((System.nanoTime() - start) / 1e9);
  }

  private static void search(
      Connection connection,
      String when,
      float[][] vectors,
      float[][] queries,
      List<Measurement> measurements)
      throws SQLException {
    NearestNeighbours truth = NearestNeighbours.of(vectors, queries, NEIGHBOURS);
    LongStream.Builder nanos = LongStream.builder();
    double recall = 0;
    try (PreparedStatement select = VectorTable.select(connection, NEIGHBOURS)) {
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < queries.length; i++) {
          long start = System.nanoTime();
          int[] found = VectorTable.ids(select, queries[i], NEIGHBOURS);
          if (round > 0) {
            nanos.add(System.nanoTime() - start);
          } else {
            recall += truth.recall(i, found) / queries.length;
          }
        }
      }
    }
    Latencies latencies = Latencies.of(List.of(nanos.build().toArray()));
    measurements.add(
        Measurement.single(
            "10-NN " + when + ", p50", SqlEngines.PHENIX, latencies.micros(0.5), "us"));
    measurements.add(
        Measurement.single("10-NN " + when + ", recall", SqlEngines.PHENIX, recall, "")
            .withGoal(Goal.atLeast(0.93)));
  }
}
