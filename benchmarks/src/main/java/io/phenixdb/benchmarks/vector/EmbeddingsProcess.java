package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.TopicEmbeddings;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One step of {@link EmbeddingsCommand}, through embedded JDBC. No query is repeated, so a search
 * finds its vectors in the page cache only by chance.
 */
public final class EmbeddingsProcess {
  private static final int NEIGHBOURS = 10;
  private static final int BATCH_ROWS = 1_000;
  private static final int BATCHES_AT_ONCE = 8;
  private static final int RECALL_QUERIES = 100;
  private static final int TIMED_QUERIES = 1_000;
  private static final int MAX_WARM_UP_QUERIES = 10_000;
  private static final String SEARCH =
      "SELECT id FROM sample ORDER BY embedding <=> ? LIMIT " + NEIGHBOURS;

  private final Connection connection;
  private final Path truthFile;
  private final int rows;
  private final TopicEmbeddings embeddings;
  private final float[][] queries;

  private EmbeddingsProcess(Connection connection, Path folder, int rows, int dimensions) {
    this.connection = connection;
    this.truthFile = folder.resolve("neighbours.txt");
    this.rows = rows;
    this.embeddings = new TopicEmbeddings(dimensions);
    this.queries = embeddings.draw(RECALL_QUERIES, -1);
  }

  /**
   * Takes a folder, the rows, the dimensions, and {@code load}, {@code restart} or an index method.
   */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    int rows = Integer.parseInt(arguments[1]);
    int dimensions = Integer.parseInt(arguments[2]);
    String step = arguments[3];
    try (DiskPeak disk = new DiskPeak(folder)) {
      try (Connection connection =
          DriverManager.getConnection("jdbc:phenix:" + folder.resolve("database"))) {
        EmbeddingsProcess process = new EmbeddingsProcess(connection, folder, rows, dimensions);
        switch (step) {
          case "load" -> process.load(dimensions);
          case "restart" -> process.restart();
          default -> process.index(step);
        }
      }
      double rawBytes = (double) rows * dimensions * Float.BYTES;
      print(
          "%s: disk %.3f times the raw size at its peak, %.3f at the end",
          step, disk.peakBytes() / rawBytes, disk.namedBytes() / rawBytes);
    }
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }

  private void execute(String sql) throws SQLException {
    SqlEngine.execute(connection, sql);
  }

  private void load(int dimensions) throws SQLException, IOException {
    execute(
        "CREATE TABLE sample (id INT PRIMARY KEY, embedding VECTOR(" + dimensions + ") NOT NULL)");
    List<NearestRows> truth =
        Stream.generate(() -> new NearestRows(NEIGHBOURS)).limit(queries.length).toList();
    int batches = Math.ceilDiv(rows, BATCH_ROWS);
    long nanos = 0;
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO sample VALUES (?, ?)")) {
      for (int first = 0, id = 0; first < batches; first += BATCHES_AT_ONCE) {
        List<float[][]> drawn =
            IntStream.range(first, Math.min(batches, first + BATCHES_AT_ONCE))
                .parallel()
                .mapToObj(batch -> draw(batch * BATCH_ROWS, truth))
                .toList();
        long start = System.nanoTime();
        for (float[][] batch : drawn) {
          for (float[] vector : batch) {
            insert.setInt(1, id++);
            insert.setObject(2, vector);
            insert.addBatch();
          }
          insert.executeBatch();
          connection.commit();
        }
        nanos += System.nanoTime() - start;
      }
    }
    print("load: %,d x %d in %.1f s, without generating them", rows, dimensions, nanos / 1e9);
    List<String> pairs = new ArrayList<>();
    for (int query = 0; query < queries.length; query++) {
      for (long id : truth.get(query).drain(rank -> rank, 0, 0).rowIds()) {
        pairs.add(query + " " + id);
      }
    }
    Files.write(truthFile, pairs);
  }

  /** Draws a batch of unit vectors, and offers them as neighbours of the queries. */
  private float[][] draw(int firstId, List<NearestRows> truth) {
    float[][] vectors =
        embeddings.draw(Math.min(BATCH_ROWS, rows - firstId), new SplittableRandom(firstId));
    float[] products = new float[queries.length];
    int[] offsets = new int[queries.length];
    for (int i = 0; i < vectors.length; i++) {
      VectorKernels.best()
          .dotMany(vectors[i], 0, queries, offsets, queries.length, vectors[i].length, products);
      synchronized (this) {
        for (int query = 0; query < products.length; query++) {
          truth.get(query).offer(-products[query], firstId + i);
        }
      }
    }
    return vectors;
  }

  private void index(String method) throws Exception {
    execute("DROP INDEX IF EXISTS sample_embedding");
    execute("CHECKPOINT");
    long start = System.nanoTime();
    execute(
        "CREATE VECTOR INDEX sample_embedding ON sample (embedding) USING "
            + method
            + " DISTANCE COSINE WITH TARGET ACCURACY 95");
    print("%s: CREATE INDEX returns after %.1f s", method, (System.nanoTime() - start) / 1e9);
    EmbeddingsBenchmark.awaitReady(connection);
    print("%s: ready after %.1f s", method, (System.nanoTime() - start) / 1e9);
    execute("CHECKPOINT");
    search(method);
  }

  private void restart() throws SQLException, IOException {
    try (PreparedStatement select = connection.prepareStatement(SEARCH)) {
      VectorTable.ids(select, queries[0], NEIGHBOURS);
    }
    print(
        "restart: first answer %.1f s after the JVM started",
        ManagementFactory.getRuntimeMXBean().getUptime() / 1e3);
    search("restart");
  }

  private void search(String step) throws SQLException, IOException {
    Set<String> truth = Set.copyOf(Files.readAllLines(truthFile));
    SplittableRandom random = new SplittableRandom(Long.MIN_VALUE + step.hashCode());
    long[] nanos = new long[TIMED_QUERIES];
    double hits = 0;
    try (PreparedStatement select = connection.prepareStatement(SEARCH)) {
      for (int i = -Math.min(MAX_WARM_UP_QUERIES, rows / NEIGHBOURS); i < nanos.length; i++) {
        float[] query = embeddings.draw(1, random)[0];
        long start = System.nanoTime();
        VectorTable.ids(select, query, NEIGHBOURS);
        nanos[Math.max(0, i)] = System.nanoTime() - start;
      }
      for (int query = 0; query < queries.length; query++) {
        for (int id : VectorTable.ids(select, queries[query], NEIGHBOURS)) {
          hits += truth.contains(query + " " + id) ? 1 : 0;
        }
      }
    }
    Latencies times = Latencies.of(List.of(nanos));
    print(
        "%s: search median %.3f ms, p95 %.3f ms, recall %.3f",
        step, times.micros(0.5) / 1e3, times.micros(0.95) / 1e3, hits / truth.size());
  }
}
