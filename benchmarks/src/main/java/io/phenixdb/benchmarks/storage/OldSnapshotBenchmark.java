package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.Folders;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A job queue with a vector and a text index, alone and beside an idle {@code REPEATABLE READ}
 * transaction. Each job is inserted, claimed and deleted, and every hundredth searches both
 * indexes. The two databases take turns, and commits do not wait for the disk. It runs without
 * shards, and with shards in one process.
 */
public final class OldSnapshotBenchmark implements Benchmark {
  private static final int JOBS = 200_000;
  private static final int QUICK_JOBS = 2_000;
  private static final int ROUNDS = 10;
  private static final int SHARDS = 3;
  private static final int BACKLOG = 1_000;
  private static final int DIMENSIONS = 64;
  private static final int JOBS_A_SEARCH = 100;
  private static final String ALONE = "no old snapshot";
  private static final String BESIDE = "one old snapshot";

  @Override
  public String name() {
    return "old-snapshot";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return Stream.concat(run(bench, 0).stream(), run(bench, SHARDS).stream()).toList();
  }

  private static List<Measurement> run(Workbench bench, int shards) throws Exception {
    int jobs = bench.scale().isQuick() ? QUICK_JOBS : JOBS;
    String layout = shards == 0 ? "" : ", " + shards + " shards";
    try (Queue warmUp = new Queue(bench.newDirectory("queue"), shards)) {
      warmUp.round(jobs / 4);
    }
    try (Queue alone = new Queue(bench.newDirectory("queue"), shards);
        Queue beside = new Queue(bench.newDirectory("queue"), shards);
        Connection idle = DriverManager.getConnection(beside.url)) {
      idle.setAutoCommit(false);
      idle.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      requireFirstJobs(idle);
      for (int round = 0; round < ROUNDS; round++) {
        alone.round(jobs / ROUNDS);
        beside.round(jobs / ROUNDS);
      }
      requireFirstJobs(idle);
      double first = beside.megabytes.getFirst();
      double last = beside.megabytes.getLast();
      return List.of(
          Measurement.single("jobs", ALONE + layout, jobs / alone.seconds, "1/s"),
          Measurement.single("jobs", BESIDE + layout, jobs / beside.seconds, "1/s"),
          Measurement.single("jobs, ratio", BESIDE + layout, alone.seconds / beside.seconds, "x")
              .withGoal(Goal.atLeast(0.9)),
          Measurement.single("disk at the end", ALONE + layout, alone.megabytes.getLast(), "MB"),
          Measurement.single("disk after a tenth", BESIDE + layout, first, "MB"),
          Measurement.single(
              "disk at most", BESIDE + layout, Collections.max(beside.megabytes), "MB"),
          Measurement.single("disk at the end", BESIDE + layout, last, "MB"));
    }
  }

  private static void requireFirstJobs(Connection idle) throws SQLException {
    String sql = "SELECT count(*), max(id) FROM job WHERE MATCH (words) AGAINST ('job')";
    try (Statement statement = idle.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      if (!rows.next() || rows.getInt(1) != BACKLOG || rows.getInt(2) != BACKLOG) {
        throw new IllegalStateException("the old snapshot has changed");
      }
    }
  }

  /** One database and its client. */
  private static final class Queue implements AutoCloseable {
    final String url;

    /** The size of the directory after each round's checkpoint. */
    final List<Double> megabytes = new ArrayList<>();

    double seconds;
    private final Path directory;
    private final Connection connection;
    private final PreparedStatement insert;
    private final PreparedStatement claim;
    private final PreparedStatement delete;
    private final PreparedStatement nearest;
    private final PreparedStatement matching;
    private final SplittableRandom random = new SplittableRandom(1);
    private int lastId;

    Queue(Path directory, int shards) throws SQLException {
      this.directory = directory;
      this.url = "jdbc:phenix:" + directory;
      this.connection = DriverManager.getConnection(url);
      execute("SET synchronous_commit = off");
      if (shards > 0) {
        execute("ALTER DATABASE ADD SHARDS " + shards);
        execute("ALTER SYSTEM SET distribute_new_tables = on");
      }
      execute(
          "CREATE TABLE job (id INT PRIMARY KEY, state VARCHAR, words VARCHAR, v VECTOR(%s))"
              .formatted(DIMENSIONS));
      execute("CREATE INDEX ON job (state, id)");
      execute("CREATE VECTOR INDEX ON job (v)");
      execute("CREATE FULLTEXT INDEX ON job (words)");
      insert = connection.prepareStatement("INSERT INTO job VALUES (?, 'new', ?, ?)");
      claim =
          connection.prepareStatement(
              "UPDATE job SET state = 'running' WHERE id = (SELECT id FROM job WHERE state = 'new'"
                  + " ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id");
      delete = connection.prepareStatement("DELETE FROM job WHERE id = ?");
      nearest = connection.prepareStatement("SELECT id FROM job ORDER BY v <-> ? LIMIT 1");
      matching =
          connection.prepareStatement("SELECT max(id) FROM job WHERE MATCH (words) AGAINST (?)");
      while (lastId < BACKLOG) {
        add();
      }
    }

    private void execute(String sql) throws SQLException {
      SqlEngine.execute(connection, sql);
    }

    private void add() throws SQLException {
      float[] vector = new float[DIMENSIONS];
      for (int i = 0; i < DIMENSIONS; i++) {
        vector[i] = random.nextFloat();
      }
      String topic = "topic" + random.nextInt(100);
      insert.setInt(1, ++lastId);
      insert.setString(2, "job " + topic + " word" + random.nextInt(10_000));
      insert.setObject(3, vector);
      insert.executeUpdate();
      if (lastId % JOBS_A_SEARCH == 0) {
        nearest.setObject(1, vector);
        matching.setString(1, topic);
        if (id(nearest) < lastId - BACKLOG || id(matching) != lastId) {
          throw new IllegalStateException("a search beside job " + lastId + " is wrong");
        }
      }
    }

    private static int id(PreparedStatement query) throws SQLException {
      try (ResultSet rows = query.executeQuery()) {
        return rows.next() ? rows.getInt(1) : Integer.MIN_VALUE;
      }
    }

    void round(int jobs) throws SQLException, IOException {
      long start = System.nanoTime();
      for (int job = 0; job < jobs; job++) {
        add();
        delete.setInt(1, id(claim));
        if (delete.executeUpdate() != 1) {
          throw new IllegalStateException("no job was claimed");
        }
      }
      execute("CHECKPOINT");
      seconds += (System.nanoTime() - start) / 1e9;
      megabytes.add(Folders.bytes(directory) / 1e6);
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
