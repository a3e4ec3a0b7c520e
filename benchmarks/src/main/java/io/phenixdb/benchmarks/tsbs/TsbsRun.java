package io.phenixdb.benchmarks.tsbs;

import static java.util.Objects.requireNonNull;

import io.phenixdb.benchmarks.engine.Folders;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.HotMemory.Overflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** One run: it loads and queries each engine while no other is running. Used once. */
public final class TsbsRun {
  private static final List<String> TIERS = List.of("HOT", "WARM", "COLD");
  private static final List<String> HEAP = List.of("-Xms6g", "-Xmx6g");
  private static final int MIN_ROUNDS = 3;
  private static final long LITTLE_MEMORY_BYTES = 32 << 20;
  private static final String LOAD = "line protocol";

  /**
   * What to run.
   *
   * @param rows of all tables together
   * @param trial how long each query is warmed up, and then timed, on each engine
   * @param only is found in the names of the queries to run, or in {@value #LOAD}
   */
  public record Options(long rows, Duration trial, boolean peers, Pattern only) {}

  private final Options options;
  private final Fleet fleet;
  private final Path folder;
  private final Consumer<String> progress;
  private final List<Query> queries;
  private final Map<String, Answer> answers = new HashMap<>();

  /** Milliseconds by query, and by engine or tier. */
  private final Map<String, Map<String, Summary>> times = new LinkedHashMap<>();

  /** A run in an empty folder. */
  public TsbsRun(Options options, Path folder, Consumer<String> progress) throws IOException {
    this.options = options;
    this.fleet = Fleet.ofRows(options.rows());
    this.folder = folder;
    this.progress = progress;
    this.queries =
        Query.all().stream().filter(query -> options.only().matcher(query.name()).find()).toList();
  }

  /** Runs it, and fails if two engines disagree about an answer. */
  public List<Measurement> measure() throws Exception {
    fleet.write(folder);
    List<Measurement> results = new ArrayList<>();
    if (!queries.isEmpty()) {
      queryOwn();
      if (options.peers()) {
        queryPeers();
      }
      results.addAll(new Ratios(times, TIERS).measurements());
    }
    if (options.only().matcher(LOAD).find()) {
      results.addAll(loadLines());
    }
    return results;
  }

  private Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "engine");
  }

  private void queryOwn() throws Exception {
    try (DatabaseServer server = ServerProcess.phenixForPostgres(newFolder(), HEAP);
        Connection connection = loaded(Engine.PHENIX, server.url())) {
      for (String tier : TIERS) {
        for (Engine.Table table : Engine.TABLES) {
          SqlEngine.execute(connection, "ALTER TABLE " + table.name() + " SET TIER " + tier);
        }
        query(Engine.PHENIX, tier, connection);
      }
    }
  }

  private void queryPeers() throws Exception {
    queryPeer(Engine.DUCKDB, "jdbc:duckdb:" + newFolder().resolve("duck.db"));
    try (DatabaseServer quest = QuestServer.start(newFolder(), folder)) {
      queryPeer(Engine.QUESTDB, quest.url());
    }
    try (DatabaseServer postgres =
        PostgresServer.start(
            "shared_buffers=4GB", "work_mem=256MB", "max_wal_size=8GB", "jit=off")) {
      if (postgres == null) {
        progress.accept("left out: PostgreSQL is not installed");
      } else {
        queryPeer(Engine.POSTGRES, postgres.url());
      }
    }
  }

  private void queryPeer(Engine engine, String url) throws Exception {
    try (Connection connection = loaded(engine, url)) {
      query(engine, engine.title(), connection);
    }
  }

  /** Fills an engine, and warms it with all queries, as those in a JVM need. */
  private Connection loaded(Engine engine, String url) throws SQLException, IOException {
    progress.accept(engine.title() + ": loading TSBS");
    Connection connection = DriverManager.getConnection(url);
    engine.load(connection, folder);
    try (Statement statement = connection.createStatement()) {
      for (Query query : queries) {
        var _ = trial(query, engine, statement, 0, 1);
      }
    }
    return connection;
  }

  private void query(Engine engine, String label, Connection connection) throws SQLException {
    progress.accept(label + ": querying TSBS");
    try (Statement statement = connection.createStatement()) {
      for (Query query : queries) {
        int warmed = trial(query, engine, statement, 0, 1).length;
        times
            .computeIfAbsent(query.name(), _ -> new LinkedHashMap<>())
            .put(label, Summary.of(trial(query, engine, statement, warmed, MIN_ROUNDS)));
      }
    }
  }

  /** Runs one variant after the other, and returns their milliseconds. */
  private double[] trial(Query query, Engine engine, Statement statement, int first, int rounds)
      throws SQLException {
    DoubleStream.Builder millis = DoubleStream.builder();
    long end = System.nanoTime() + options.trial().toNanos();
    for (int variant = first; variant < first + rounds || System.nanoTime() - end < 0; variant++) {
      String sql = query.sql(engine, fleet, variant);
      long start = System.nanoTime();
      try (ResultSet rows = statement.executeQuery(sql)) {
        Answer answer = Answer.of(rows);
        millis.add((System.nanoTime() - start) / 1e6);
        Answer known =
            requireNonNull(answers.merge(query.name() + " " + variant, answer, (old, _) -> old));
        if (!known.agrees(answer)) {
          throw new IllegalStateException(
              engine.title() + " answers " + answer + " in the place of " + known + " to " + sql);
        }
      }
    }
    return millis.build().toArray();
  }

  private List<Measurement> loadLines() throws Exception {
    progress.accept("loading by the line protocol");
    LineLoad load = new LineLoad(folder);
    String own = Engine.PHENIX.title();
    Path directory = newFolder();
    double rate;
    try (DatabaseServer server = ServerProcess.phenix(directory, HEAP)) {
      rate = load.linesPerSecond(server);
      try (Connection connection = DriverManager.getConnection(server.url())) {
        SqlEngine.execute(connection, "CHECKPOINT");
      }
    }
    Path data = directory.resolve("data");
    moveKeysToFiles(data);
    long bytes = Folders.bytes(data) - Folders.bytes(data.resolve("wal"));
    long keyBytes = Files.exists(data.resolve("keys")) ? Folders.bytes(data.resolve("keys")) : 0;
    List<Measurement> results = new ArrayList<>();
    results.add(Measurement.single(LOAD, own, rate, "rows/s"));
    results.add(Measurement.single("size of a line", own, (double) bytes / load.lines(), "bytes"));
    results.add(
        Measurement.single("size of a line's key", own, (double) keyBytes / load.lines(), "bytes"));
    if (options.peers()) {
      try (DatabaseServer quest = QuestServer.start(newFolder(), folder)) {
        double peer = load.linesPerSecond(quest);
        results.add(Measurement.single(LOAD, quest.name(), peer, "rows/s"));
        results.add(
            Measurement.single(LOAD + ", to QuestDB", own, rate / peer, "x")
                .withGoal(Goal.atLeast(1)));
      }
      results.add(
          Measurement.single(
                  "size, to Parquet with zstd", own, (double) bytes / load.parquetBytes(), "x")
              .withGoal(Goal.atMost(1.2)));
    }
    return results;
  }

  /**
   * Opens a database with so little memory that its keys go to files, as those of a large one do.
   */
  private static void moveKeysToFiles(Path data) {
    DatabaseOptions usual = DatabaseOptions.at(data);
    HotMemory little = new HotMemory(LITTLE_MEMORY_BYTES, Overflow.FREEZE);
    EmbeddedDatabase.open(new DatabaseOptions(usual.storage().with(little), usual.memoryBytes()))
        .close();
  }
}
