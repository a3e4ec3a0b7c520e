package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The time from the failure of a shard's leader to the next commit on that shard, for a client of
 * another node. The cluster has three nodes and three shards.
 */
public final class ShardFailoverBenchmark implements Benchmark {
  private static final int SHARDS = 3;
  private static final int KILLS = 20;
  private static final int FREEZES = 5;
  private static final int WARM_UP_COMMITS = 50;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(100);

  /** After a node has started, its JIT compiler takes the cores for about so long. */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  private static final String TOUCH = "UPDATE counter SET n = n WHERE id = ";

  /** Ends a connection to the primary, which may change while the cluster recovers. */
  private static final String LEADER_CHANGED = "57P01";

  /** Something that happens to a node. */
  private interface Event {
    void befall(NodeProcess node) throws Exception;
  }

  @Override
  public String name() {
    return "failover";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    return CounterCluster.measure(
        bench,
        SHARDS,
        cluster -> {
          Trials trials = new Trials(cluster.servers(), cluster.admin(), quick);
          bench.say("freezing leaders");
          Summary frozen =
              trials.run(
                  quick ? 1 : FREEZES, node -> node.signal("STOP"), node -> node.signal("CONT"));
          bench.say("killing leaders");
          Summary killed = trials.run(quick ? 1 : KILLS, NodeProcess::kill, Trials::restart);
          bench.say("killing leaders of shard 0");
          Summary everywhere = trials.runOnAllShards(quick ? 1 : KILLS / 2);
          return List.of(
              Measurement.of(
                      "new connection and commit on all shards after kill -9 of shard 0's leader",
                      SqlEngines.PHENIX,
                      everywhere,
                      "ms")
                  .withGoal(Goal.atMost(500)),
              Measurement.of("next commit after kill -9", SqlEngines.PHENIX, killed, "ms")
                  .withGoal(Goal.atMost(500)),
              Measurement.of("next commit after SIGSTOP", SqlEngines.PHENIX, frozen, "ms")
                  .withGoal(Goal.atMost(2_000)));
        });
  }

  private static final class Trials {
    private final LocalCluster servers;
    private final boolean quick;
    private final String update;
    private final String updateOfAllShards;

    Trials(LocalCluster servers, Statement admin, boolean quick) throws SQLException {
      this.servers = servers;
      this.quick = quick;
      this.update =
          TOUCH + number(admin, "SELECT MIN(id) FROM counter WHERE SHARD_OF(counter) = 1");
      List<String> keys = new ArrayList<>();
      for (int shard = 1; shard <= SHARDS; shard++) {
        keys.add(
            "" + number(admin, "SELECT MIN(id) FROM counter WHERE SHARD_OF(counter) = " + shard));
      }
      this.updateOfAllShards =
          "UPDATE counter SET n = n WHERE id IN (" + String.join(", ", keys) + ")";
    }

    static void restart(NodeProcess node) throws IOException {
      node.restart();
      node.awaitServing();
    }

    Summary run(int count, Event failure, Event recovery) throws Exception {
      double[] millis = new double[count];
      for (int trial = 0; trial < count; trial++) {
        int leader = awaitHealthy(1);
        NodeProcess victim = servers.nodes().get(leader - 1);
        NodeProcess other = servers.nodes().get(leader % servers.nodes().size());
        try (Connection connection = DriverManager.getConnection(other.url());
            Statement client = connection.createStatement()) {
          for (int commit = 0; commit < WARM_UP_COMMITS; commit++) {
            commit(client, update);
          }
          long start = System.nanoTime();
          failure.befall(victim);
          try {
            commit(client, update);
            millis[trial] = (System.nanoTime() - start) / 1e6;
          } finally {
            recovery.befall(victim);
          }
        }
      }
      var _ = awaitHealthy(1);
      return Summary.of(millis);
    }

    /** Kills the leader of shard 0, and then connects with the URL that names all nodes. */
    Summary runOnAllShards(int count) throws Exception {
      double[] millis = new double[count];
      for (int trial = 0; trial < count; trial++) {
        NodeProcess victim = servers.nodes().get(awaitHealthy(0) - 1);
        connectAndCommit(WARM_UP_COMMITS);
        long start = System.nanoTime();
        victim.kill();
        try {
          connectAndCommit(1);
          millis[trial] = (System.nanoTime() - start) / 1e6;
        } finally {
          restart(victim);
        }
      }
      var _ = awaitHealthy(0);
      return Summary.of(millis);
    }

    private void connectAndCommit(int commits) throws SQLException {
      try (Connection connection = DriverManager.getConnection(servers.url());
          Statement client = connection.createStatement()) {
        for (int commit = 0; commit < commits; commit++) {
          commit(client, updateOfAllShards);
        }
      }
    }

    /** Repeats an update that changes no value until it is acknowledged. */
    private static void commit(Statement client, String update) throws SQLException {
      long end = System.nanoTime() + PATIENCE.toNanos();
      while (true) {
        try {
          client.executeUpdate(update);
          return;
        } catch (SQLException e) {
          if (!Set.of("08007", "40001", "55000").contains(e.getSQLState())
              || System.nanoTime() - end > 0) {
            throw e;
          }
        }
      }
    }

    /** Waits until every node has all its replicas, and returns the id of a shard's leader. */
    private int awaitHealthy(int shard) throws SQLException, InterruptedException {
      if (!quick) {
        Thread.sleep(SETTLING);
      }
      int replicas = (SHARDS + 1) * servers.nodes().size();
      long end = System.nanoTime() + PATIENCE.toNanos();
      for (; System.nanoTime() - end < 0; Thread.sleep(POLL)) {
        try (Connection connection = DriverManager.getConnection(servers.url());
            Statement admin = connection.createStatement()) {
          int leader =
              number(admin, "SELECT CAST(leader AS INT) FROM sys.shards WHERE shard = " + shard);
          if (leader > 0
              && number(admin, "SELECT COUNT(*) FROM sys.shard_replicas WHERE problem IS NULL")
                  == replicas) {
            return leader;
          }
        } catch (SQLException e) {
          if (!LEADER_CHANGED.equals(e.getSQLState())) {
            throw e;
          }
        }
      }
      throw new IllegalStateException("the cluster has not recovered");
    }

    private static int number(Statement statement, String query) throws SQLException {
      try (ResultSet rows = statement.executeQuery(query)) {
        return rows.next() ? rows.getInt(1) : 0;
      }
    }
  }
}
