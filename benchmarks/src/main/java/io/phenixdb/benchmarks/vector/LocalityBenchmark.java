package io.phenixdb.benchmarks.vector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.index.vector.NearestRows;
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
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The blocks that a search of COLD rows reads, in the order of insertion and after CLUSTER by the
 * vector index. The block cache holds a twentieth of the vectors.
 */
public final class LocalityBenchmark implements Benchmark {
  private static final int NEIGHBOURS = 10;
  private static final int CACHE_SHARE = 20;
  private static final long POLL_NANOS = 200_000_000;
  private static final String TRAINING = "train-images-idx3-ubyte.gz";
  private static final String TEXTS = "turns.jsonl";

  /**
   * What searches have read.
   *
   * @param blocks for each search
   * @param allBlocks for an exact search, which reads each block of vectors once
   * @param found the ids that each search has returned
   */
  private record Reads(double blocks, long allBlocks, List<List<Long>> found) {}

  /** The reads in one layout, and the size of the table. */
  private record Layout(Reads reads, long bytes) {}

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
              folder.getFileName().toString(),
              VectorData.images(folder.resolve(TRAINING)),
              Arrays.copyOf(test, queries),
              bench));
    } else if (!quick && Files.exists(folder.resolve(TEXTS))) {
      all.addAll(
          compare(
              folder.getFileName().toString(),
              embeddings(folder.resolve(TEXTS)),
              Stream.of(embeddings(folder.resolve("questions.jsonl")))
                  .limit(queries)
                  .toArray(float[][]::new),
              bench));
    }
    return all;
  }

  /** The vectors of a file of the suite {@code recall}. */
  private static float[][] embeddings(Path file) throws IOException {
    ObjectMapper json = new ObjectMapper();
    try (MappingIterator<JsonNode> lines =
        json.readerFor(JsonNode.class).readValues(file.toFile())) {
      List<float[]> vectors = new ArrayList<>();
      lines.forEachRemaining(
          line -> vectors.add(json.convertValue(line.get("embedding"), float[].class)));
      return vectors.toArray(float[][]::new);
    }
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
    Layout inserted =
        layout(
            directory,
            queries,
            cacheBytes,
            "CREATE VECTOR INDEX doc_e ON doc (e) DISTANCE EUCLIDEAN");
    bench.say(data + ": clustered");
    Layout clustered =
        layout(
            directory,
            queries,
            cacheBytes,
            "ALTER TABLE doc SET TIER WARM",
            "CLUSTER doc USING doc_e");
    Reads before = inserted.reads();
    Reads after = clustered.reads();
    List<List<Long>> exact = Stream.of(queries).map(query -> exact(vectors, query)).toList();
    bench.say(data + ": " + before.blocks() + " blocks against " + after.blocks());
    Goal goal = Goal.atMost(0.2);
    Measurement ofTable =
        measured(data + ", share of the table's blocks", after.blocks() / after.allBlocks(), "");
    Measurement ofInserted =
        measured(data + ", share of the unclustered search", after.blocks() / before.blocks(), "");
    return List.of(
        measured(data + " in order of insertion, a search", before.blocks(), "blocks"),
        measured(data + " in order of insertion, all vectors", before.allBlocks(), "blocks"),
        measured(data + " in order of insertion, recall", recall(before, exact), "%"),
        measured(data + " clustered, a search", after.blocks(), "blocks"),
        measured(data + " clustered, all vectors", after.allBlocks(), "blocks"),
        measured(data + " clustered, recall", recall(after, exact), "%"),
        bench.scale().isQuick() ? ofTable : ofTable.withGoal(goal),
        bench.scale().isQuick() ? ofInserted : ofInserted.withGoal(goal),
        measured(
            data + ", growth of the table", (double) clustered.bytes() / inserted.bytes(), ""));
  }

  private static List<Long> exact(float[][] vectors, float[] query) {
    NearestRows nearest = new NearestRows(NEIGHBOURS);
    for (int id = 0; id < vectors.length; id++) {
      double squares = 0;
      for (int i = 0; i < query.length; i++) {
        double difference = vectors[id][i] - query[i];
        squares += difference * difference;
      }
      nearest.offer(squares, id);
    }
    return Arrays.stream(nearest.drain(rank -> rank, 0, 0).rowIds()).boxed().toList();
  }

  /** The percentage of the nearest rows that were found. */
  private static double recall(Reads reads, List<List<Long>> exact) {
    long found =
        IntStream.range(0, exact.size())
            .mapToLong(i -> reads.found().get(i).stream().filter(exact.get(i)::contains).count())
            .sum();
    return 100.0 * found / NEIGHBOURS / exact.size();
  }

  private static Measurement measured(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }

  /** Runs some statements, moves the rows to COLD, and searches them in a reopened database. */
  private static Layout layout(
      Path directory, float[][] queries, long cacheBytes, String... preparation)
      throws SQLException {
    long bytes;
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
        Statement statement = connection.createStatement()) {
      for (String sql : preparation) {
        statement.execute(sql);
      }
      awaitReady(connection);
      statement.execute("ALTER TABLE doc SET TIER COLD");
      awaitReady(connection);
      bytes = number(connection, "SELECT sum(bytes) FROM sys.tiers WHERE table_name = 'doc'");
    }
    return new Layout(search(directory, queries, cacheBytes), bytes);
  }

  /** Waits until the index is calibrated and has the codes of its COLD rows. */
  private static void awaitReady(Connection connection) throws SQLException {
    String ready = "SELECT count(*) FROM sys.vector_indexes WHERE state = 'ready'";
    while (number(connection, ready) == 0) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Searches with a small cache, and counts all blocks with one that holds them. */
  private static Reads search(Path directory, float[][] queries, long cacheBytes) {
    List<List<Long>> found = new ArrayList<>();
    long searched =
        misses(
            directory,
            cacheBytes,
            session -> Stream.of(queries).forEach(query -> found.add(nearest(session, query))));
    String exact = "SELECT id FROM doc ORDER BY e <-> '%s' FETCH EXACT FIRST ROW ONLY";
    long all =
        misses(
            directory,
            4 * CACHE_SHARE * cacheBytes,
            session -> ids(session, exact.formatted(Arrays.toString(queries[0]))));
    return new Reads((double) searched / queries.length, all, found);
  }

  /** The blocks that some work reads. No background work reads any in a read-only database. */
  private static long misses(Path directory, long cacheBytes, Consumer<Session> work) {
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
      work.accept(session);
      return database.engine().cacheUse(tableId).misses() - before;
    }
  }

  /** The first column of a query. */
  private static List<Long> ids(Session session, String sql) {
    List<Long> ids = new ArrayList<>();
    try (var query = session.prepare(sql);
        Result found = query.execute(List.of(), 0, 0)) {
      for (Batch rows = found.next(); rows != null; rows = found.next()) {
        IntStream.range(0, rows.size())
            .mapToLong(((LongColumn) rows.column(0))::get)
            .forEach(ids::add);
      }
    }
    return ids;
  }

  private static List<Long> nearest(Session session, float[] query) {
    String sql = "SELECT id, body FROM doc ORDER BY e <-> '%s' LIMIT %s";
    List<Long> ids = ids(session, sql.formatted(Arrays.toString(query), NEIGHBOURS));
    if (ids.size() != NEIGHBOURS) {
      throw new IllegalStateException("a search found too few rows");
    }
    return ids;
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
