package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Clients;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Three nodes in processes of their own on this machine: commits of one client and of many, lookups
 * on one node and on all, and how long it takes after the leader was killed until the next commit.
 */
public final class ClusterBenchmark implements Benchmark {
  private static final int WRITERS = 64;
  private static final int READERS_A_NODE = 4;
  private static final int COMMITS = 2_000;
  private static final int KILLS = 5;
  private static final String INSERT = "INSERT INTO entry VALUES (?, 'some text of usual length')";

  private final AtomicLong nextId = new AtomicLong();

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    List<Measurement> results = new ArrayList<>();
    try (LocalCluster cluster =
        LocalCluster.start(
            bench.newDirectory("cluster"), bench.serverFlags(List.of("-Xmx1g")), List.of())) {
      try (Connection connection = DriverManager.getConnection(cluster.url());
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE entry (id BIGINT PRIMARY KEY, content VARCHAR)");
        bench.say("one writer");
        Latencies single = commits(connection, quick ? 100 : COMMITS);
        results.add(single("a commit, p50", single.micros(0.5), "us").withGoal(Goal.atMost(8_000)));
        results.add(single("a commit, p99", single.micros(0.99), "us"));
      }
      bench.say(WRITERS + " writers");
      results.add(
          Measurement.of(
                  WRITERS + " writers, commits",
                  SqlEngines.PHENIX,
                  throughput(bench, List.of(cluster.url()), WRITERS, false),
                  "1/s")
              .withGoal(Goal.atLeast(5_000)));
      bench.say("lookups");
      List<String> all = cluster.nodes().stream().map(NodeProcess::url).toList();
      results.add(
          Measurement.of(
              "lookups on one node",
              SqlEngines.PHENIX,
              throughput(bench, all.subList(0, 1), READERS_A_NODE, true),
              "1/s"));
      results.add(
          Measurement.of(
              "lookups on three nodes",
              SqlEngines.PHENIX,
              throughput(bench, all, READERS_A_NODE, true),
              "1/s"));
      bench.say("killing leaders");
      for (int i = 1; i <= (quick ? 1 : KILLS); i++) {
        results.add(single("first commit after kill " + i, afterKill(cluster), "us"));
      }
    }
    return results;
  }

  private static Measurement single(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }

  private Latencies commits(Connection connection, int count) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      insert(insert, count); // While Java compiles.
      return Latencies.of(List.of(insert(insert, count)));
    }
  }

  private long[] insert(PreparedStatement insert, int count) throws SQLException {
    long[] nanos = new long[count];
    for (int i = 0; i < count; i++) {
      long start = System.nanoTime();
      insertNext(insert);
      nanos[i] = System.nanoTime() - start;
    }
    return nanos;
  }

  private void insertNext(PreparedStatement insert) throws SQLException {
    insert.setLong(1, nextId.getAndIncrement());
    insert.executeUpdate();
  }

  private Summary throughput(Workbench bench, List<String> urls, int clients, boolean read)
      throws Exception {
    try (Clients connections = new Clients()) {
      List<Operation> operations = new ArrayList<>();
      long rows = nextId.get();
      for (int i = 0; i < clients * urls.size(); i++) {
        Connection connection =
            connections.add(DriverManager.getConnection(urls.get(i % urls.size())));
        PreparedStatement statement =
            connection.prepareStatement(read ? "SELECT content FROM entry WHERE id = ?" : INSERT);
        SplittableRandom random = new SplittableRandom(i);
        operations.add(
            read ? () -> select(statement, random.nextLong(rows)) : () -> insertNext(statement));
      }
      return Throughput.measure(operations, bench.scale().storageSampling()).perSecond();
    }
  }

  private static void select(PreparedStatement select, long id) throws SQLException {
    select.setLong(1, id);
    try (ResultSet rows = select.executeQuery()) {
      if (!rows.next()) {
        throw new SQLException("row " + id + " is not there");
      }
    }
  }

  /** Microseconds from the death of a leader to the first commit under the next one. */
  private double afterKill(LocalCluster cluster) throws Exception {
    NodeProcess leader = cluster.leader();
    leader.kill();
    long start = System.nanoTime();
    double micros = -1;
    while (micros < 0) {
      try (Connection connection = DriverManager.getConnection(cluster.url());
          PreparedStatement insert = connection.prepareStatement(INSERT)) {
        insertNext(insert);
        micros = (System.nanoTime() - start) / 1e3;
      } catch (SQLException e) {
        Thread.onSpinWait(); // The driver has waited already.
      }
    }
    leader.restart();
    leader.awaitServing();
    return micros;
  }
}
