package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.TopicEmbeddings;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/**
 * The blocks that a search of COLD rows reads, in the order of insertion and after CLUSTER by the
 * vector index. The block cache holds a twentieth of the vectors.
 */
public final class LocalityBenchmark implements Benchmark {
  private static final int NEIGHBOURS = 10;
  private static final int CACHE_SHARE = 20;
  private static final long POLL_NANOS = 200_000_000;
  private static final String TRAINING = "train-images-idx3-ubyte.gz";

  /** The blocks for each search, and the size of the table. */
  private record Reads(double blocks, long bytes) {}

  @Override
  public String name() {
    return "locality";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int queries = quick ? 20 : 100;
    List<Measurement> all = new ArrayList<>();
    if (bench.data() == null) {
      TopicEmbeddings topics = new TopicEmbeddings(128);
      float[][] vectors = topics.draw(quick ? 5_000 : 100_000, 43);
      all.addAll(compare("topics", vectors, topics.draw(queries, 44), bench));
    }
    Path folder = Objects.requireNonNullElse(bench.data(), VectorData.FASHION_FOLDER);
    if (!quick && Files.exists(folder.resolve(TRAINING))) {
      float[][] test = VectorData.images(folder.resolve("t10k-images-idx3-ubyte.gz"));
      all.addAll(
          compare(
              "Fashion-MNIST",
              VectorData.images(folder.resolve(TRAINING)),
              Arrays.copyOf(test, queries),
              bench));
    }
    return all;
  }

  private static List<Measurement> compare(
      String data, float[][] vectors, float[][] queries, Workbench bench)
      throws IOException, SQLException {
    Path directory = bench.newDirectory("locality");
    long cacheBytes = (long) vectors.length * vectors[0].length * Float.BYTES / CACHE_SHARE;
    bench.say(data + ": loading");
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory)) {
      load(connection, vectors);
    }
    bench.say(data + ": in order of insertion");
    Reads inserted =
        reads(
            directory,
            queries,
            cacheBytes,
            "CREATE VECTOR INDEX doc_e ON doc (e) DISTANCE EUCLIDEAN");
    bench.say(data + ": clustered");
    Reads clustered =
        reads(
            directory,
            queries,
            cacheBytes,
            "ALTER TABLE doc SET TIER WARM",
            "CLUSTER doc USING doc_e");
    bench.say(data + ": " + inserted.blocks() + " blocks against " + clustered.blocks());
    Measurement share =
        measured(data + ", share of the blocks", clustered.blocks() / inserted.blocks(), "");
    return List.of(
        measured(data + " in order of insertion, a search", inserted.blocks(), "blocks"),
        measured(data + " clustered, a search", clustered.blocks(), "blocks"),
        bench.scale().isQuick() ? share : share.withGoal(Goal.atMost(0.2)),
        measured(
            data + ", growth of the table", (double) clustered.bytes() / inserted.bytes(), ""));
  }

  private static Measurement measured(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }

  /** Runs some statements, moves the rows to COLD, and searches them in a reopened database. */
  private static Reads reads(
      Path directory, float[][] queries, long cacheBytes, String... preparation)
      throws SQLException {
    long bytes;
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
        Statement statement = connection.createStatement()) {
      for (String sql : preparation) {
        statement.execute(sql);
      }
      // Searches should have the effort that the calibration finds.
      while (number(connection, "SELECT count(measured_accuracy) FROM sys.vector_indexes") == 0) {
        LockSupport.parkNanos(POLL_NANOS);
      }
      statement.execute("ALTER TABLE doc SET TIER COLD");
      bytes = number(connection, "SELECT sum(bytes) FROM sys.tiers WHERE table_name = 'doc'");
    }
    return new Reads(search(directory, queries, cacheBytes), bytes);
  }

  /** The blocks for each search. No background work reads any in a read-only database. */
  private static double search(Path directory, float[][] queries, long cacheBytes) {
    StorageOptions options =
        StorageOptions.at(directory)
            .with(OperationOptions.defaults().withBlockCacheBytes(Math.max(1 << 20, cacheBytes)))
            .forReading();
    try (Database database =
            EmbeddedDatabase.open(
                new DatabaseOptions(options, DatabaseOptions.inMemory().memoryBytes()));
        Session session = database.connect("bench")) {
      long tableId = database.engine().catalog().tables().values().iterator().next().id();
      long before = database.engine().cacheUse(tableId).misses();
      for (float[] query : queries) {
        String sql =
            "SELECT id, body FROM doc ORDER BY e <-> '%s' LIMIT %s"
                .formatted(Arrays.toString(query), NEIGHBOURS);
        try (var search = session.prepare(sql);
            Result found = search.execute(List.of(), 0, 0)) {
          if (!(found.next() instanceof Batch rows && rows.size() == NEIGHBOURS)) {
            throw new IllegalStateException("a search found too few rows");
          }
        }
      }
      return (double) (database.engine().cacheUse(tableId).misses() - before) / queries.length;
    }
  }

  private static void load(Connection connection, float[][] vectors) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE doc (id INT PRIMARY KEY, body TEXT, e VECTOR(" + vectors[0].length + "))");
    }
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO doc VALUES (?, ?, ?)")) {
      for (int id = 0; id < vectors.length; id++) {
        insert.setInt(1, id);
        insert.setString(2, ("The text of document " + id + ". ").repeat(8));
        insert.setObject(3, vectors[id]);
        insert.addBatch();
        if (id % 4_096 == 4_095 || id == vectors.length - 1) {
          insert.executeBatch();
        }
      }
    }
  }

  private static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getLong(1) : 0;
    }
  }
}
